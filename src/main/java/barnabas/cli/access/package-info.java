/** The commands for users, ACLs and quotas. */
@NullMarked
package barnabas.cli.access;

import org.jspecify.annotations.NullMarked;
