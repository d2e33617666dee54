/**
 * Brings the requests of any broker to the coordinator of the schema registry, and caches schemas (rule R6).
 */
@NullMarked
package barnabas.broker.schema;

import org.jspecify.annotations.NullMarked;
