/**
 * The Akka Persistence plugins. {@link barnabas.journal.PartitionJournalActor} stores the partitions of a broker. Their
 * events are record batches, which are written unchanged. {@link barnabas.journal.BarnabasJournal} and
 * {@link barnabas.journal.BarnabasSnapshotStore} serve any application, and convert its events with Akka Serialization.
 * Only this package appends to logs. Rules such as L6 are those of {@code docs/internals/replication.md}.
 */
@NullMarked
package barnabas.journal;

import org.jspecify.annotations.NullMarked;
