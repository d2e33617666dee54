package barnabas.gateway.admin;

import barnabas.broker.LeaderElection;
import barnabas.broker.PartitionStatus;
import barnabas.broker.PartitionStatuses;
import barnabas.broker.balance.Transfers.LeaderTransfer;
import barnabas.events.ChangeEvents;
import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.gateway.RequestTimeouts;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Handles ElectLeaders (KIP-183, KIP-460): hands the leadership of partitions over to their preferred leaders. The
 * client names the partitions or asks for all. Unclean elections are refused, because a replica that is not in sync
 * would lose acknowledged records. As in Kafka, a response for all partitions leaves out those that need no change.
 */
final class ElectLeadersHandler implements ApiHandler<ElectLeadersRequestData, ElectLeadersResponseData> {
    private static final Duration TIMEOUT_MAX = Duration.ofMinutes(5);

    private final AdminContext context;

    ElectLeadersHandler(AdminContext context) {
        this.context = context;
    }

    /** The hand-overs to make, and the results that wait for their outcomes. */
    private static final class Plan {
        private final Map<String, ReplicaElectionResult> topics = new LinkedHashMap<>();
        private final List<LeaderTransfer> moves = new ArrayList<>();
        private final List<PartitionResult> waiting = new ArrayList<>();

        PartitionResult add(String topic, int partition, Errors outcome) {
            PartitionResult result = new PartitionResult().setPartitionId(partition);
            fill(result, outcome);
            topics.computeIfAbsent(topic, name -> new ReplicaElectionResult().setTopic(name))
                    .partitionResult()
                    .add(result);
            return result;
        }

        private static void fill(PartitionResult result, Errors outcome) {
            result.setErrorCode(outcome.code()).setErrorMessage(outcome == Errors.NONE ? null : outcome.message());
        }

        void report(List<Errors> outcomes, ChangeEvents changes) {
            for (int i = 0; i < moves.size(); i++) {
                if (outcomes.get(i) == Errors.NONE) {
                    LeaderTransfer move = moves.get(i);
                    changes.leaderMoved(
                            move.partition().topic(),
                            move.partition().partition(),
                            move.to().value());
                }
            }
        }

        ElectLeadersResponseData response(List<Errors> outcomes) {
            for (int i = 0; i < waiting.size(); i++) {
                fill(waiting.get(i), outcomes.get(i));
            }
            return new ElectLeadersResponseData().setReplicaElectionResults(new ArrayList<>(topics.values()));
        }
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.ELECT_LEADERS;
    }

    @Override
    public void handle(ApiRequest<ElectLeadersRequestData> request, Reply<ElectLeadersResponseData> reply) {
        ElectLeadersRequestData body = request.body();
        // Looking at all partitions of a large cluster would take too long for the connection's thread.
        CompletionStage<Plan> planned = body.topicPartitions() == null
                ? CompletableFuture.supplyAsync(() -> plan(body), context.blocking())
                : CompletableFuture.completedFuture(plan(body));
        Duration asked = RequestTimeouts.ofMetadata(body.timeoutMs());
        Duration timeout = asked.compareTo(TIMEOUT_MAX) > 0 ? TIMEOUT_MAX : asked;
        Answers.send(
                planned.thenCompose(plan -> context.transfers()
                        .transfer(plan.moves, timeout)
                        .thenApply(outcomes -> {
                            plan.report(outcomes, request.changes(context.auditLog()));
                            return plan.response(outcomes);
                        })),
                response -> response,
                reply);
    }

    private Plan plan(ElectLeadersRequestData body) {
        boolean unclean = body.electionType() == ElectionType.UNCLEAN.value;
        MetadataImage image = context.metadata().image();
        PartitionStatuses statuses = new PartitionStatuses(context.leaders(), image);
        Plan plan = new Plan();
        if (body.topicPartitions() == null) {
            for (TopicImage topic : image.topics().values()) {
                topic.partitions().forEach(partition -> plan(plan, statuses, topic, partition, unclean, true));
            }
        } else {
            for (TopicPartitions asked : body.topicPartitions()) {
                plan(plan, image.topic(asked.topic()), statuses, asked, unclean);
            }
        }
        return plan;
    }

    private static void plan(
            Plan plan, @Nullable TopicImage topic, PartitionStatuses statuses, TopicPartitions asked, boolean unclean) {
        for (int partition : asked.partitions()) {
            PartitionImage assignment = topic == null ? null : topic.partition(partition);
            if (topic == null || assignment == null) {
                plan.add(asked.topic(), partition, Errors.UNKNOWN_TOPIC_OR_PARTITION);
            } else {
                plan(plan, statuses, topic, assignment, unclean, false);
            }
        }
    }

    private static void plan(
            Plan plan,
            PartitionStatuses statuses,
            TopicImage topic,
            PartitionImage partition,
            boolean unclean,
            boolean silentWhenNotNeeded) {
        PartitionStatus status = statuses.of(topic, partition);
        Errors decision = unclean ? LeaderElection.unclean(status) : LeaderElection.preferred(partition, status);
        if (decision == Errors.ELECTION_NOT_NEEDED && silentWhenNotNeeded) {
            return;
        }
        PartitionResult result = plan.add(topic.name(), partition.partition(), decision);
        if (decision == Errors.NONE) {
            PartitionId id = new PartitionId(topic.name(), partition.partition(), topic.id());
            plan.moves.add(new LeaderTransfer(id, partition.replicas().get(0)));
            plan.waiting.add(result);
        }
    }
}
