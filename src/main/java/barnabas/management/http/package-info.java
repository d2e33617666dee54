/** What the subjects of the management port share: endpoints and their permissions, JSON, parameters and pages. */
@NullMarked
package barnabas.management.http;

import org.jspecify.annotations.NullMarked;
