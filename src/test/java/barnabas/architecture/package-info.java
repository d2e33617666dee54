/**
 * Checks the structure of the project. {@code PackageTable} contains the table of packages. The classes in
 * {@code fixture} break each rule, so that tests notice a rule that no longer matches anything.
 */
@NullMarked
package barnabas.architecture;

import org.jspecify.annotations.NullMarked;
