/** The settings of topics and groups on the management port. */
@NullMarked
package barnabas.management.configs;

import org.jspecify.annotations.NullMarked;
