package barnabas.broker.queue;

import barnabas.broker.Leaders;
import barnabas.broker.LinkCalls;
import barnabas.broker.LinkFields;
import barnabas.broker.MetadataCache;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.model.OpenedShare;
import barnabas.model.PartitionId;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import barnabas.replication.RequestKind;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Takes OPEN and SAVE to the group's coordinator, on this broker or another one. Thread-safe. */
public final class ClusterShareStore implements ShareStore {
    /** {@link ShareStore#open} at this broker's coordinator of a partition of {@code __consumer_offsets}. */
    public interface Opens {
        CompletionStage<OpenedShare> open(
                PartitionId offsetsPartition, String group, TopicIdPartition partition, long initialOffset);
    }

    /** The same for {@link ShareStore#save}. */
    public interface Saves {
        CompletionStage<Errors> save(
                PartitionId offsetsPartition, String group, TopicIdPartition partition, ShareState state);
    }

    /** An acknowledgement waits no longer for its save (rule Q17). A broker that dies fails its requests at once. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Errors UNREACHABLE = Errors.COORDINATOR_NOT_AVAILABLE;
    private static final OpenedShare NOT_OPENED = OpenedShare.refused(UNREACHABLE);

    private final MetadataCache metadata;
    private final Leaders leaders;
    private final LinkCalls calls;
    private final Opens opens;
    private final Saves saves;

    public ClusterShareStore(
            ShareRequests requests, MetadataCache metadata, Leaders leaders, Opens opens, Saves saves) {
        this.metadata = metadata;
        this.leaders = leaders;
        this.calls = requests.callsWithTimeout(TIMEOUT);
        this.opens = opens;
        this.saves = saves;
        requests.serve(RequestKind.SHARE_OPEN, body -> {
            ShareRequestCodec.Open open = ShareRequestCodec.decodeOpen(body);
            return openHere(open.group(), open.partition(), open.initialOffset())
                    .thenApply(ShareRequestCodec::encode);
        });
        requests.serve(RequestKind.SHARE_SAVE, body -> {
            ShareRequestCodec.Save save = ShareRequestCodec.decodeSave(body);
            return saveHere(save.group(), save.partition(), save.state()).thenApply(LinkFields::encode);
        });
    }

    @Override
    public CompletionStage<OpenedShare> open(String group, TopicIdPartition partition, long initialOffset) {
        Leaders.Leader coordinator = coordinator(group);
        return coordinator == null
                ? CompletableFuture.completedFuture(NOT_OPENED)
                : calls.send(
                        coordinator.broker(),
                        () -> openHere(group, partition, initialOffset),
                        RequestKind.SHARE_OPEN,
                        () -> ShareRequestCodec.encode(new ShareRequestCodec.Open(group, partition, initialOffset)),
                        ShareRequestCodec::decodeOpened,
                        NOT_OPENED);
    }

    @Override
    public CompletionStage<Errors> save(String group, TopicIdPartition partition, ShareState state) {
        Leaders.Leader coordinator = coordinator(group);
        return coordinator == null
                ? CompletableFuture.completedFuture(UNREACHABLE)
                : calls.send(
                        coordinator.broker(),
                        () -> saveHere(group, partition, state),
                        RequestKind.SHARE_SAVE,
                        () -> ShareRequestCodec.encode(new ShareRequestCodec.Save(group, partition, state)),
                        LinkFields::error,
                        UNREACHABLE);
    }

    private Leaders.@Nullable Leader coordinator(String group) {
        PartitionId offsetsPartition = GroupCoordinators.partitionOf(metadata.image(), group);
        return offsetsPartition == null ? null : leaders.leader(offsetsPartition);
    }

    private CompletionStage<OpenedShare> openHere(String group, TopicIdPartition partition, long initialOffset) {
        PartitionId offsetsPartition = GroupCoordinators.partitionOf(metadata.image(), group);
        return offsetsPartition == null
                ? CompletableFuture.completedFuture(NOT_OPENED)
                : opens.open(offsetsPartition, group, partition, initialOffset);
    }

    private CompletionStage<Errors> saveHere(String group, TopicIdPartition partition, ShareState state) {
        PartitionId offsetsPartition = GroupCoordinators.partitionOf(metadata.image(), group);
        return offsetsPartition == null
                ? CompletableFuture.completedFuture(UNREACHABLE)
                : saves.save(offsetsPartition, group, partition, state);
    }
}
