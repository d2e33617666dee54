/**
 * The routes below {@code /api/mirrors} (rule Y23).
 */
@NullMarked
package barnabas.management.mirrors;

import org.jspecify.annotations.NullMarked;
