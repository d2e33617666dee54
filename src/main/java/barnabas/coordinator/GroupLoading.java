package barnabas.coordinator;

import barnabas.group.GroupRecord;
import barnabas.group.Groups;
import barnabas.group.TransactionalProducer;
import barnabas.partition.Replica;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches.EndMarker;
import barnabas.records.LogRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** Reads the groups of a partition of {@code __consumer_offsets}. */
final class GroupLoading extends Loading<ActiveGroups> {
    private final GroupCoordinator.Parts parts;
    private final Groups groups;
    /** The producers with an open transaction, by their ids. */
    private final Map<Long, TransactionalProducer> open = new HashMap<>();

    GroupLoading(Replica replica, GroupCoordinator.Parts parts) {
        super(replica);
        this.parts = parts;
        ImageTopics.Latest topics = new ImageTopics.Latest(parts.image());
        this.groups = new Groups(
                parts.settings(),
                new GroupTimes(parts.settings().consumer(), parts.image()),
                () -> UUID.randomUUID().toString(),
                topics::get);
    }

    @Override
    boolean replay(LogRecord record) {
        GroupRecord decoded = GroupRecordCodec.decode(record);
        if (decoded != null) {
            groups.replay(decoded);
        }
        return decoded != null;
    }

    /** Records of a transaction stay pending until its marker follows. */
    @Override
    boolean replay(BatchHeader batch, LogRecord record) {
        if (!batch.isTransactional()) {
            return replay(record);
        }
        TransactionalProducer producer = new TransactionalProducer(batch.producerId(), batch.producerEpoch());
        open.put(producer.id(), producer);
        GroupRecord decoded = GroupRecordCodec.decode(record);
        if (decoded != null) {
            groups.replay(decoded, producer);
        }
        return decoded != null;
    }

    @Override
    void replayEnd(BatchHeader batch, EndMarker marker) {
        open.remove(batch.producerId());
        groups.replayEnd(batch.producerId(), marker.commit());
    }

    @Override
    ActiveGroups state(Lead lead, Coordinated.Work work) {
        OffsetTransactions transactions = new OffsetTransactions(parts.transactions(), work, open.values());
        return new ActiveGroups(lead, groups, transactions, work, parts);
    }
}
