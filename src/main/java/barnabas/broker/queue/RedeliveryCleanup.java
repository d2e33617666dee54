package barnabas.broker.queue;

import barnabas.broker.Leaders;
import barnabas.broker.LinkCalls;
import barnabas.broker.LinkFields;
import barnabas.broker.MetadataCache;
import barnabas.coordinator.Origin;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.coordinator.group.GroupRefusals;
import barnabas.group.GroupRequest;
import barnabas.group.RedeliveryGroups;
import barnabas.model.PartitionId;
import barnabas.replication.RequestKind;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the consumer group that belongs to a deleted share group, at its own coordinator (rule Q31). Thread-safe. */
public final class RedeliveryCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(RedeliveryCleanup.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Origin BROKER = new Origin(ApiKeys.DELETE_GROUPS.latestVersion(), "broker", "broker");
    private static final Errors UNREACHABLE = Errors.COORDINATOR_NOT_AVAILABLE;

    private final MetadataCache metadata;
    private final Leaders leaders;
    private final GroupCoordinators local;
    private final LinkCalls calls;

    public RedeliveryCleanup(ShareRequests requests, MetadataCache metadata, Leaders leaders, GroupCoordinators local) {
        this.metadata = metadata;
        this.leaders = leaders;
        this.local = local;
        this.calls = requests.callsWithTimeout(TIMEOUT);
        requests.serve(
                RequestKind.SHARE_GROUP_DELETED,
                body -> deleteHere(LinkFields.text(body)).thenApply(LinkFields::encode));
    }

    /**
     * Tries once, and the stage never fails. Offsets that stay do no harm: a new share group of this name sends back
     * only dead letters that come after them.
     */
    public CompletionStage<Void> onDeleted(String shareGroup) {
        PartitionId offsetsPartition = partitionOf(shareGroup);
        Leaders.Leader coordinator = offsetsPartition == null ? null : leaders.leader(offsetsPartition);
        CompletionStage<Errors> deleted = coordinator == null
                ? CompletableFuture.completedFuture(UNREACHABLE)
                : calls.send(
                        coordinator.broker(),
                        () -> deleteHere(shareGroup),
                        RequestKind.SHARE_GROUP_DELETED,
                        () -> ShareRequestCodec.encodeGroupDeleted(shareGroup),
                        LinkFields::error,
                        UNREACHABLE);
        return deleted.thenAccept(error -> {
            if (error != Errors.NONE) {
                LOG.warn(
                        "group={} was not deleted with its share group error={}, use 'barnabas group delete'",
                        RedeliveryGroups.of(shareGroup),
                        error);
            }
        });
    }

    /** Looks first, because most share groups have no such group, and a refused deletion would be an event. */
    private CompletionStage<Errors> deleteHere(String shareGroup) {
        PartitionId offsetsPartition = partitionOf(shareGroup);
        if (offsetsPartition == null) {
            return CompletableFuture.completedFuture(UNREACHABLE);
        }
        String group = RedeliveryGroups.of(shareGroup);
        return local.view(offsetsPartition, group)
                .thenCompose(view -> view.group() == null || view.group().isShare()
                        ? CompletableFuture.completedFuture(view.error())
                        : local.ask(offsetsPartition, new GroupRequest.Delete(group), BROKER)
                                .thenApply(GroupRefusals::error));
    }

    private @Nullable PartitionId partitionOf(String shareGroup) {
        return GroupCoordinators.partitionOf(metadata.image(), RedeliveryGroups.of(shareGroup));
    }
}
