/**
 * {@code barnabas schema}: the commands for the schema registry. They speak Confluent's REST API, so they work with other
 * registries too.
 */
@NullMarked
package barnabas.cli.schema;

import org.jspecify.annotations.NullMarked;
