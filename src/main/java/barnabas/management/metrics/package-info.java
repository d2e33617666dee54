/** The metrics of this broker, for Prometheus. */
@NullMarked
package barnabas.management.metrics;

import org.jspecify.annotations.NullMarked;
