/**
 * Parses and compares the texts of schemas. Only this package imports the libraries of the formats, and a broker loads
 * them at its first schema.
 */
@NullMarked
package barnabas.format;

import org.jspecify.annotations.NullMarked;
