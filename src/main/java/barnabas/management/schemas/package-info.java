/**
 * The port of the schema registry, which serves Confluent's REST API, and what the management port shows of schemas.
 * {@code docs/internals/schemas.md} defines the rules.
 */
@NullMarked
package barnabas.management.schemas;

import org.jspecify.annotations.NullMarked;
