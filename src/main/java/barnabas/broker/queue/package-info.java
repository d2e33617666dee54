/** Runs the share partitions that this broker leads, and carries requests between them and their coordinators. */
@NullMarked
package barnabas.broker.queue;

import org.jspecify.annotations.NullMarked;
