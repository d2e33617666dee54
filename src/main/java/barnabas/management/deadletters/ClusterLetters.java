package barnabas.management.deadletters;

import akka.http.javadsl.model.StatusCodes;
import barnabas.broker.ClusterView;
import barnabas.broker.queue.DeadLetterHeaders;
import barnabas.broker.queue.ShareLeaders;
import barnabas.group.RedeliveryGroups;
import barnabas.management.deadletters.Redelivery.Letter;
import barnabas.management.deadletters.Redelivery.Letters;
import barnabas.management.deadletters.Redelivery.Span;
import barnabas.management.groups.GroupPositions;
import barnabas.management.groups.GroupResponders;
import barnabas.management.groups.GroupViews;
import barnabas.management.groups.GroupsResponder.Extent;
import barnabas.management.http.Refusal;
import barnabas.management.messages.TopicRecords;
import barnabas.metadata.TopicImage;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.queue.Redelivered;
import barnabas.queue.RedeliveryRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/** The dead letters of one group in the cluster, for one {@link Redelivery}. */
final class ClusterLetters implements Redelivery.Cluster {
    /**
     * What all requests share.
     *
     * @param blocking threads that may decompress records
     */
    record Parts(
            ClusterView cluster,
            TopicRecords records,
            GroupResponders offsets,
            GroupPositions positions,
            ShareLeaders leaders,
            Executor blocking) {}

    private final Parts parts;
    private final String group;
    private final TopicImage topic;
    private final boolean dryRun;
    private final Consumer<String> requireRead;

    /** What a dry run has learnt about the sources. */
    private final Map<TopicPartition, Extent> extents = new HashMap<>();

    private final CompactedOffsets compacted;

    /** {@code requireRead} throws a {@link Refusal} if the visitor may not read a topic. */
    ClusterLetters(Parts parts, String group, TopicImage topic, boolean dryRun, Consumer<String> requireRead) {
        this.parts = parts;
        this.group = group;
        this.topic = topic;
        this.dryRun = dryRun;
        this.requireRead = requireRead;
        this.compacted = new CompactedOffsets(parts.cluster(), parts.records(), parts.blocking());
    }

    /** From the stored positions to the present ends. A partition whose leader does not respond refuses the request. */
    CompletionStage<List<Span>> spans() {
        List<TopicPartition> partitions = topic.partitions().stream()
                .map(partition -> new TopicPartition(topic.name(), partition.partition()))
                .toList();
        return positions()
                .thenCombine(
                        parts.offsets().extents(partitions, null),
                        (positions, ends) -> partitions.stream()
                                .map(partition -> {
                                    Extent extent = ends.get(partition);
                                    if (extent == null) {
                                        throw silent(partition);
                                    }
                                    long stored = positions.getOrDefault(partition.partition(), -1L);
                                    return new Span(
                                            partition.partition(),
                                            Math.min(Math.max(stored, extent.start()), extent.end()),
                                            extent.end());
                                })
                                .toList());
    }

    private CompletionStage<Map<Integer, Long>> positions() {
        String name = RedeliveryGroups.of(group);
        return parts.positions().describe(name).thenApply(found -> {
            // BEFORE anything is sent, because the position could not be stored afterwards.
            if (found.filter(other -> other.type().equals(DeadLettersApi.SHARE)
                            || !other.members().isEmpty())
                    .isPresent()) {
                throw new Refusal(
                        StatusCodes.CONFLICT,
                        "The position in the dead letters is stored as the offsets of '" + name
                                + "', but consumers use that group. Give theirs another name.");
            }
            return found.stream()
                    .flatMap(other -> other.offsets().stream())
                    .filter(offset -> offset.topic().equals(topic.name()))
                    .collect(Collectors.toMap(GroupViews.GroupOffset::partition, GroupViews.GroupOffset::committed));
        });
    }

    @Override
    public CompletionStage<Letters> read(int partition, long from) {
        return parts.records()
                .read(topic, partition, from)
                .thenApplyAsync(
                        chunk -> {
                            if (chunk.nextOffset() <= from) {
                                throw silent(new TopicPartition(topic.name(), partition));
                            }
                            List<Letter> letters = new ArrayList<>();
                            chunk.records().forEachRemaining(record -> {
                                DeadLetterHeaders.Source source = DeadLetterHeaders.source(record.headers());
                                if (source != null && source.group().equals(group)) {
                                    letters.add(new Letter(
                                            record.offset(),
                                            source.partition(),
                                            source.offset(),
                                            record.key() != null || record.value() != null));
                                }
                            });
                            return new Letters(letters, chunk.nextOffset());
                        },
                        parts.blocking());
    }

    @Override
    public CompletionStage<Redelivered> send(PartitionId source, List<Long> offsets) {
        // The permission is checked for the name that the id has, whatever the letter claims.
        TopicImage now = parts.cluster().image().topic(source.topicId());
        if (now == null || now.partition(source.partition()) == null) {
            return CompletableFuture.completedFuture(new Redelivered(Errors.NONE, 0, offsets.size()));
        }
        requireRead.accept(now.name());
        TopicPartition partition = new TopicPartition(now.name(), source.partition());
        return compacted
                .firstRun(now, source.partition(), offsets)
                .thenCompose(run -> run.isRemoved()
                        ? CompletableFuture.completedFuture(
                                new Redelivered(Errors.NONE, 0, run.offsets().size()))
                        : sendToLeader(source, partition, run.offsets()));
    }

    private CompletionStage<Redelivered> sendToLeader(
            PartitionId source, TopicPartition partition, List<Long> offsets) {
        if (dryRun) {
            return extent(partition).thenApply(log -> {
                int there = (int) offsets.stream()
                        .filter(offset -> offset >= log.start() && offset < log.end())
                        .count();
                return new Redelivered(Errors.NONE, there, offsets.size() - there);
            });
        }
        return parts.leaders()
                .redeliver(group, source.topicIdPartition(), new RedeliveryRequest.Offsets(offsets))
                .thenApply(result -> {
                    if (result.error() != Errors.NONE) {
                        throw refused(group, partition, result.error());
                    }
                    return result;
                });
    }

    private CompletionStage<Extent> extent(TopicPartition partition) {
        Extent known = extents.get(partition);
        if (known != null) {
            return CompletableFuture.completedFuture(known);
        }
        return parts.offsets().extents(List.of(partition), null).thenApply(answered -> {
            extents.putAll(answered);
            return Optional.ofNullable(answered.get(partition)).orElseThrow(() -> silent(partition));
        });
    }

    @Override
    public CompletionStage<Void> commit(int partition, long position) {
        if (dryRun) {
            return CompletableFuture.completedFuture(null);
        }
        return parts.positions()
                .commit(RedeliveryGroups.of(group), new TopicPartition(topic.name(), partition), position)
                .thenAccept(error -> {
                    if (error != Errors.NONE) {
                        throw new Refusal(
                                StatusCodes.SERVICE_UNAVAILABLE,
                                "Dead letters were sent back, but their position cannot be stored (" + error
                                        + "). The next request may send some of them again.");
                    }
                });
    }

    static Refusal refused(String group, TopicPartition source, Errors error) {
        return error == Errors.GROUP_ID_NOT_FOUND || error == Errors.UNKNOWN_MEMBER_ID
                ? new Refusal(
                        StatusCodes.CONFLICT,
                        "Group '" + group + "' has no offsets in '" + source
                                + "' any more. Start a consumer of that topic first.")
                : new Refusal(
                        StatusCodes.SERVICE_UNAVAILABLE,
                        "The leader of '" + source + "' cannot take records back now (" + error + "). Try again.");
    }

    private static Refusal silent(TopicPartition partition) {
        return new Refusal(
                StatusCodes.SERVICE_UNAVAILABLE, "The leader of '" + partition + "' does not respond. Try again.");
    }
}
