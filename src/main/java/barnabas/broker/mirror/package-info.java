/**
 * Carries out the mirrors on this broker: copies the records of the partitions that it leads, and on the controller's
 * broker also the topics. {@code barnabas.mirror} decides.
 */
@NullMarked
package barnabas.broker.mirror;

import org.jspecify.annotations.NullMarked;
