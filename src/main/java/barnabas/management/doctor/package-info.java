/**
 * The checks of {@code barnabas doctor} that read the management port. The command makes them over HTTP, and {@code
 * /api/doctor} within the broker.
 */
@NullMarked
package barnabas.management.doctor;

import org.jspecify.annotations.NullMarked;
