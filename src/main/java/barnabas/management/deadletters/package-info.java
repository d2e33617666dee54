/** {@code /api/groups/GROUP/redeliver}: sends the dead letters of a share group back to it. */
@NullMarked
package barnabas.management.deadletters;

import org.jspecify.annotations.NullMarked;
