/** Who may use the management port: its certificates, its logins, and the checks before any route gets a request. */
@NullMarked
package barnabas.management.access;

import org.jspecify.annotations.NullMarked;
