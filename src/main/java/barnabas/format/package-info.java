/**
 * Parses and compares the texts of schemas, and converts their records to and from JSON. Only this package imports the libraries of the formats, and a broker loads
 * them at its first schema.
 */
@NullMarked
package barnabas.format;

import org.jspecify.annotations.NullMarked;
