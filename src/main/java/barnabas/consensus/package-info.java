/**
 * Raft for one replica of a partition. {@link barnabas.consensus.RaftNode} is the entry point. It gets an input, the
 * time and a random number, and returns one {@link barnabas.consensus.Output}. The caller, called the driver, carries
 * the output out. This package has no Akka, clock, random source, file or thread, so the seeded simulation runs the
 * same code as a broker.
 *
 * <p>Besides carrying out each output in its order, a driver has these duties:
 *
 * <ul>
 *   <li>{@link barnabas.consensus.Links#ownAnnouncedEpoch()} returns what the last output with a {@code leadership}
 *       said, from that moment on. When the replica has stopped or does not answer any more, the driver withdraws the
 *       announcement and ticks the replica.
 *   <li>A link carries the announcements of leaders reliably, in order, and before the messages of the replicas. A
 *       session begins with the list of all partitions that the broker leads. Messages of replicas may get lost, arrive
 *       twice or arrive late within a session. The replica gets each of them with the session in which it arrived.
 *   <li>A broker that was paused reports this to each {@link barnabas.consensus.LinkWatch} BEFORE it passes anything to
 *       a replica. If {@link barnabas.consensus.LinkWatch#onReceived} says that a session has ended, the driver closes
 *       it, and echoes none of its pings.
 *   <li>The driver ticks a replica at {@code wakeAtMs}, and when a link that the partition uses connects, disconnects
 *       or begins a session. Nothing else wakes an idle partition.
 *   <li>The driver discards a replica that has resigned, or whose write, flush or store has failed. It flushes the
 *       log's end, and opens a new one from the disk (rules L5, L7).
 *   <li>The driver keeps {@link barnabas.consensus.LogIntegrity} on disk until {@code SOUND_AGAIN}.
 * </ul>
 *
 * <p>Rule numbers such as L5 are those of {@code docs/internals/replication.md}. Sections without another source are
 * those of the Raft paper (Ongaro and Ousterhout, 2014). The dissertation is Ongaro's (2014).
 */
@NullMarked
package barnabas.consensus;

import org.jspecify.annotations.NullMarked;
