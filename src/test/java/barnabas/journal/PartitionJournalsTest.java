package barnabas.journal;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRefWithCell;
import akka.persistence.JournalProtocol.RecoverySuccess;
import akka.persistence.JournalProtocol.ReplayMessages;
import akka.persistence.JournalProtocol.WriteMessageSuccess;
import akka.persistence.JournalProtocol.WriteMessages;
import akka.persistence.PersistentEnvelope;
import akka.persistence.PersistentRepr;
import akka.testkit.javadsl.TestKit;
import barnabas.journal.PartitionEvent.BatchAppended;
import barnabas.log.LogOptions;
import barnabas.log.LogStart;
import barnabas.log.SegmentFiles;
import barnabas.log.flush.FlushLogs;
import barnabas.model.BrokerId;
import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import barnabas.sockets.RunsNextMailbox;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.jdk.javaapi.CollectionConverters;

class PartitionJournalsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** An append cannot read its event unless the other partition's append reads its own at the same time. */
    @Test
    void twoPartitionsAppendAtOnce(@TempDir Path dir) {
        AtomicInteger meetings = new AtomicInteger();
        CyclicBarrier both = new CyclicBarrier(2, meetings::incrementAndGet);
        Uuid topicId = Uuid.randomUuid();
        var opening = new OpenLogs.Opening(
                LogOptions.DEFAULT, LogStart.NEW, new SegmentFiles(SegmentFiles.OPEN_MAX), FlushLogs.unused(dir));
        try (JournalDriver journals = JournalDriver.ofPartitions(dir)) {
            TestKit writers = new TestKit(journals.system);
            List<PartitionPersistenceId> ids = List.of(
                    new PartitionPersistenceId(new BrokerId(1), "orders", 0, topicId),
                    new PartitionPersistenceId(new BrokerId(1), "orders", 1, topicId));
            for (PartitionPersistenceId id : ids) {
                OpenLogs.get(journals.system).prepare(id, opening);
                journals.sendToJournalOf(
                        id, new ReplayMessages(1, Long.MAX_VALUE, Long.MAX_VALUE, id.value(), writers.getRef()));
                writers.fishForMessage(PATIENCE, "the end of the replay", RecoverySuccess.class::isInstance);
            }
            for (PartitionPersistenceId id : ids) {
                ByteBuffer batch = RecordBatches.build(
                        BatchFields.at(0, 0), List.of(LogRecord.of(1000, null, ByteBuffer.allocate(20))));
                PersistentRepr event =
                        journals.event(id.value(), 1, new BatchAppended(batch, BatchHeader.read(batch, 0)));
                List<PersistentEnvelope> write = List.of(journals.atomic(waitingAt(both, event)));
                journals.sendToJournalOf(
                        id,
                        new WriteMessages(CollectionConverters.asScala(write).toSeq(), writers.getRef(), 1));
            }
            assertThat(writers.receiveN(2, PATIENCE)).hasOnlyElementsOfType(WriteMessageSuccess.class);
            assertThat(meetings).as("in the actor, and in the append").hasValueGreaterThan(1);
        }
    }

    @Test
    void aJournalRunsDirectlyAfterTheWriterThatWakesIt(@TempDir Path dir) {
        try (JournalDriver journals = JournalDriver.ofPartitions(dir)) {
            assertThat(((ActorRefWithCell) journals.journal)
                            .underlying()
                            .props()
                            .mailbox())
                    .isEqualTo(RunsNextMailbox.ID);
        }
    }

    private static PersistentRepr waitingAt(CyclicBarrier barrier, PersistentRepr event) {
        return (PersistentRepr) Proxy.newProxyInstance(
                event.getClass().getClassLoader(), new Class<?>[] {PersistentRepr.class}, (proxy, method, args) -> {
                    if (method.getName().equals("payload")) {
                        barrier.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                    }
                    return method.invoke(event, args);
                });
    }
}
