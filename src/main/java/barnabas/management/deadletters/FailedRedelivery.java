package barnabas.management.deadletters;

import barnabas.broker.queue.ShareLeaders;
import barnabas.management.groups.GroupViews.SharePartition;
import barnabas.model.TopicIdPartition;
import barnabas.model.TopicPartition;
import barnabas.queue.Redelivered;
import barnabas.queue.RedeliveryRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** One request to send the failed records of a share group back, or to discard them (rule Q42). */
final class FailedRedelivery {
    /** So many records were sent back or discarded, and so many still wait. */
    record Result(long done, long remaining) {}

    private record Asked(SharePartition partition, CompletableFuture<Redelivered> answer) {}

    private final ShareLeaders leaders;
    private final String group;
    private final List<SharePartition> partitions;

    FailedRedelivery(ShareLeaders leaders, String group, List<SharePartition> all) {
        this.leaders = leaders;
        this.group = group;
        this.partitions = all.stream().filter(each -> each.failed() > 0).toList();
    }

    List<String> topics() {
        return partitions.stream().map(SharePartition::topic).distinct().toList();
    }

    long count() {
        return partitions.stream().mapToLong(SharePartition::failed).sum();
    }

    /** If no leader has done anything and one has refused, this fails with that refusal. */
    CompletionStage<Result> run(long max, boolean discards, boolean dryRun) {
        if (dryRun) {
            return CompletableFuture.completedFuture(resultOf(Math.min(max, count())));
        }
        List<Asked> asked = new ArrayList<>();
        long left = max;
        for (SharePartition partition : partitions) {
            int share = (int) Math.min(Math.min(left, partition.failed()), Integer.MAX_VALUE);
            left -= share;
            if (share > 0) {
                TopicIdPartition id = new TopicIdPartition(Uuid.fromString(partition.topicId()), partition.partition());
                asked.add(new Asked(
                        partition,
                        leaders.redeliver(group, id, new RedeliveryRequest.Failed(share, discards))
                                .toCompletableFuture()));
            }
        }
        return CompletableFuture.allOf(asked.stream().map(Asked::answer).toArray(CompletableFuture<?>[]::new))
                .thenApply(answered -> sum(asked));
    }

    private Result sum(List<Asked> asked) {
        long done =
                asked.stream().mapToLong(each -> each.answer().join().sent()).sum();
        for (Asked each : asked) {
            Errors error = each.answer().join().error();
            if (done == 0 && error != Errors.NONE) {
                throw ClusterLetters.refused(
                        group,
                        new TopicPartition(
                                each.partition().topic(), each.partition().partition()),
                        error);
            }
        }
        return resultOf(done);
    }

    private Result resultOf(long done) {
        return new Result(done, count() - done);
    }
}
