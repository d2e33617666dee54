/**
 * The coordinator of the schema registry: carries out what {@code schema} decides, and stores it in
 * {@code __barnabas_schemas}.
 */
@NullMarked
package barnabas.coordinator.schema;

import org.jspecify.annotations.NullMarked;
