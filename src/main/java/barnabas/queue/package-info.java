/**
 * Decides which records of a partition the members of a share group get, and what becomes of them. Pure: no Akka, no
 * files, no clock. docs/internals/queues.md defines the rules.
 */
@NullMarked
package barnabas.queue;

import org.jspecify.annotations.NullMarked;
