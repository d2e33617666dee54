package barnabas.partition;

import barnabas.config.TopicSettings.Flush;
import barnabas.consensus.Input;
import java.util.List;

/**
 * Changes on what a replica's acknowledgements rely: the disk, or the page cache. {@code state.log} says that they rely on
 * the page cache BEFORE the first one does, and until all such batches are flushed (rule M5). The methods return what
 * consensus has to learn. Used by the replica's actor only.
 */
record FlushChanges(ReplicaStorage storage, ReplicaMailbox mailbox, LogAppender appender) {
    List<Input> begin(Flush to) {
        if (to == Flush.OS) {
            mailbox.whenDone(
                    storage.storeFlushMode(to), (recorded, failure) -> new RaftCommand.FlushChanging(to, failure));
            return List.of();
        }
        List<Input> inputs = appender.setFlushMode(to);
        mailbox.whenDone(
                storage.shared()
                        .flusher()
                        .flush(appender.open().log(), appender.open().log().endOffset()),
                (flushed, failure) -> new RaftCommand.FlushChanging(to, failure));
        return inputs;
    }

    /** @param wanted the topic's setting, which may have changed again */
    List<Input> finish(RaftCommand.FlushChanging changing, Flush wanted) {
        if (changing.to() != wanted) {
            return List.of();
        }
        if (changing.failure() != null) {
            mailbox.log()
                    .warn(
                            "partition={} keeps its former barnabas.flush, because it could not change to {}: {}",
                            storage.id(),
                            changing.to(),
                            changing.failure().toString());
        } else if (changing.to() == Flush.OS) {
            return appender.setFlushMode(Flush.OS);
        } else {
            storage.storeFlushMode(Flush.ACKED);
        }
        return List.of();
    }
}
