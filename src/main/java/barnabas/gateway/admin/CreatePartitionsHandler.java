package barnabas.gateway.admin;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.ChangeQuota;
import barnabas.gateway.Reply;
import barnabas.gateway.RequestTimeouts;
import barnabas.metadata.MorePartitions;
import barnabas.metadata.TopicImage;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Handles CreatePartitions through the controller. If the assignment is null or empty, the controller places the
 * partitions.
 */
final class CreatePartitionsHandler implements ApiHandler<CreatePartitionsRequestData, CreatePartitionsResponseData> {
    private static final short QUOTA_ERROR_SINCE = 3;

    private final AdminContext context;

    CreatePartitionsHandler(AdminContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.CREATE_PARTITIONS;
    }

    @Override
    public void handle(ApiRequest<CreatePartitionsRequestData> request, Reply<CreatePartitionsResponseData> reply) {
        CreatePartitionsRequestData body = request.body();
        CreatePartitionsResponseData response = new CreatePartitionsResponseData();
        ChangeQuota quota = new ChangeQuota(context.usage(), request, request.version() >= QUOTA_ERROR_SINCE);
        List<MorePartitions> topics = new ArrayList<>();
        Set<String> repeated = Repeats.in(
                body.topics().stream().map(CreatePartitionsTopic::name).toList());
        Set<String> refused = new HashSet<>();
        for (CreatePartitionsTopic topic : body.topics()) {
            Outcome validation = repeated.contains(topic.name())
                    ? Outcome.refused(Errors.INVALID_REQUEST, "The request names this topic more than once.")
                    : validateForm(topic);
            if (validation.succeeded() && !body.validateOnly()) {
                validation = quota.tryAcquire(topic.name(), addedPartitions(topic));
            }
            if (validation.succeeded()) {
                topics.add(new MorePartitions(
                        topic.name(),
                        topic.count(),
                        assignments(topic).stream()
                                .map(one -> BrokerIds.of(one.brokerIds()))
                                .toList()));
            } else if (refused.add(topic.name())) {
                response.results().add(result(topic.name(), validation));
            }
        }
        if (topics.isEmpty()) {
            reply.send(response.setThrottleTimeMs(quota.throttleMs()));
            return;
        }
        Answers.send(
                context.controllerFor(request)
                        .createPartitions(topics, body.validateOnly(), RequestTimeouts.ofMetadata(body.timeoutMs())),
                outcomes -> {
                    for (int i = 0; i < topics.size(); i++) {
                        quota.onOutcome(topics.get(i).topic(), outcomes.get(i));
                        response.results().add(result(topics.get(i).topic(), outcomes.get(i)));
                    }
                    return response.setThrottleTimeMs(quota.throttleMs());
                },
                reply);
    }

    private int addedPartitions(CreatePartitionsTopic topic) {
        TopicImage known = context.metadata().image().topic(topic.name());
        return known == null
                ? 0
                : Math.max(0, topic.count() - known.partitions().size());
    }

    private static Outcome validateForm(CreatePartitionsTopic topic) {
        for (CreatePartitionsAssignment assignment : assignments(topic)) {
            Outcome idCheck = BrokerIds.validate(assignment.brokerIds());
            if (!idCheck.succeeded()) {
                return idCheck;
            }
        }
        return Outcome.DONE;
    }

    private static List<CreatePartitionsAssignment> assignments(CreatePartitionsTopic topic) {
        return topic.assignments() == null ? List.of() : topic.assignments();
    }

    private static CreatePartitionsTopicResult result(String topic, Outcome outcome) {
        return new CreatePartitionsTopicResult()
                .setName(topic)
                .setErrorCode(outcome.error().code())
                .setErrorMessage(outcome.message());
    }
}
