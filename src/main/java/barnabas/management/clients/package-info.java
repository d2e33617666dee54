/** Who the clients of the cluster are and what they may do: users, ACLs and quotas, to read. */
@NullMarked
package barnabas.management.clients;

import org.jspecify.annotations.NullMarked;
