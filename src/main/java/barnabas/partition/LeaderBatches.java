package barnabas.partition;

import barnabas.consensus.Batch;
import barnabas.consensus.Control;
import barnabas.consensus.Membership;
import barnabas.journal.PartitionEvent.BatchAppended;
import barnabas.model.BrokerId;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The batches that a leader writes by itself: control batches for elections and changes of the membership. */
record LeaderBatches(BrokerId self, InstantSource clock, Supplier<Membership> membership) implements BatchBytes {
    @Override
    public BatchAppended of(Batch batch) {
        ByteBuffer bytes = batch.control() instanceof Control.Voters voters
                ? voters(batch, voters.membership())
                : leaderChange(batch);
        return new BatchAppended(bytes, BatchHeader.read(bytes, bytes.position()));
    }

    private ByteBuffer voters(Batch batch, Membership voters) {
        return ControlBatches.voters(batch.baseOffset(), batch.epoch(), clock.millis(), ofBatch(voters));
    }

    static List<ControlBatches.Voter> ofBatch(Membership voters) {
        return voters.voters().stream()
                .map(voter -> new ControlBatches.Voter(voter.broker().value(), voter.directoryId()))
                .toList();
    }

    private ByteBuffer leaderChange(Batch batch) {
        Set<Integer> voters = membership.get().voters().stream()
                .map(voter -> voter.broker().value())
                .collect(Collectors.toSet());
        return RecordBatches.leaderChange(batch.baseOffset(), batch.epoch(), clock.millis(), self.value(), voters);
    }
}
