package barnabas.gateway.admin;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.ChangeQuota;
import barnabas.gateway.Reply;
import barnabas.gateway.RequestTimeouts;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Handles DeleteTopics. Requests name topics by their names, or since version 6 by their ids. This broker translates
 * names into ids before it asks the controller, so that no newer topic of the same name is deleted.
 */
final class DeleteTopicsHandler implements ApiHandler<DeleteTopicsRequestData, DeleteTopicsResponseData> {
    private static final short STATES_SINCE = 6;
    private static final short QUOTA_ERROR_SINCE = 5;

    /** A topic to delete, with its name and its current id. */
    private record Target(@Nullable String name, Uuid id, boolean byName) {}

    private final AdminContext context;

    DeleteTopicsHandler(AdminContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.DELETE_TOPICS;
    }

    @Override
    public void handle(ApiRequest<DeleteTopicsRequestData> request, Reply<DeleteTopicsResponseData> reply) {
        MetadataImage image = context.metadata().image();
        DeleteTopicsResponseData response = new DeleteTopicsResponseData();
        ChangeQuota quota = new ChangeQuota(context.usage(), request, request.version() >= QUOTA_ERROR_SINCE);
        List<Target> targets = new ArrayList<>();
        List<DeleteTopicState> asked = requestedTopics(request);
        Set<Object> repeated =
                Repeats.in(asked.stream().map(DeleteTopicsHandler::key).toList());
        Set<Uuid> repeatedIds =
                Repeats.in(asked.stream().map(topic -> idOf(image, topic)).toList());
        Set<Object> refused = new HashSet<>();
        for (DeleteTopicState topic : asked) {
            Uuid id = idOf(image, topic);
            Outcome validation = validate(topic, id, repeated.contains(key(topic)), repeatedIds.contains(id));
            TopicImage known = image.topic(id);
            if (validation.succeeded() && known != null) {
                validation = quota.tryAcquire(id, known.partitions().size());
            }
            if (validation.succeeded()) {
                targets.add(new Target(nameOf(image, topic), id, topic.name() != null));
            } else if (refused.add(key(topic))) {
                response.responses().add(result(topic.name(), topic.topicId(), validation));
            }
        }
        if (targets.isEmpty()) {
            reply.send(response.setThrottleTimeMs(quota.throttleMs()));
            return;
        }
        Answers.send(
                context.controllerFor(request)
                        .deleteTopics(
                                targets.stream().map(Target::id).toList(),
                                RequestTimeouts.ofMetadata(request.body().timeoutMs())),
                outcomes -> addResults(response, targets, outcomes, quota),
                reply);
    }

    private static List<DeleteTopicState> requestedTopics(ApiRequest<DeleteTopicsRequestData> request) {
        return request.version() >= STATES_SINCE
                ? request.body().topics()
                : request.body().topicNames().stream()
                        .map(name -> new DeleteTopicState().setName(name))
                        .toList();
    }

    private static Object key(DeleteTopicState topic) {
        return topic.name() != null ? topic.name() : topic.topicId();
    }

    /** The id of the requested topic; zero if its name is unknown. */
    private static Uuid idOf(MetadataImage image, DeleteTopicState asked) {
        TopicImage topic = asked.name() == null ? null : image.topic(asked.name());
        return topic != null ? topic.id() : asked.topicId();
    }

    private static @Nullable String nameOf(MetadataImage image, DeleteTopicState asked) {
        TopicImage topic = image.topic(asked.topicId());
        return topic != null ? topic.name() : asked.name();
    }

    private static Outcome validate(DeleteTopicState topic, Uuid id, boolean repeated, boolean duplicate) {
        boolean named = topic.name() != null;
        boolean identified = !topic.topicId().equals(Uuid.ZERO_UUID);
        if (named && identified) {
            return Outcome.refused(Errors.INVALID_REQUEST, "Name a topic by its name or by its id, not by both.");
        }
        if (!named && !identified) {
            return Outcome.refused(Errors.INVALID_REQUEST, "The request has a topic without a name and without an id.");
        }
        if (repeated) {
            return Outcome.refused(
                    Errors.INVALID_REQUEST,
                    named
                            ? "The request names this topic more than once."
                            : "The request names this id more than once.");
        }
        if (id.equals(Uuid.ZERO_UUID)) {
            return unknownName();
        }
        if (duplicate) {
            return Outcome.refused(
                    Errors.INVALID_REQUEST, "The request names this topic by its name and again by its id.");
        }
        return Outcome.DONE;
    }

    private static Outcome unknownName() {
        return new Outcome(Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.UNKNOWN_TOPIC_OR_PARTITION.message());
    }

    private static DeleteTopicsResponseData addResults(
            DeleteTopicsResponseData response, List<Target> targets, List<Outcome> outcomes, ChangeQuota quota) {
        for (int i = 0; i < targets.size(); i++) {
            Target target = targets.get(i);
            quota.onOutcome(target.id(), outcomes.get(i));
            // The topic was deleted meanwhile. A client that sent a name must not get an error about an id.
            boolean unknown = outcomes.get(i).error() == Errors.UNKNOWN_TOPIC_ID && target.byName();
            response.responses().add(result(target.name(), target.id(), unknown ? unknownName() : outcomes.get(i)));
        }
        return response.setThrottleTimeMs(quota.throttleMs());
    }

    private static DeletableTopicResult result(@Nullable String name, Uuid id, Outcome outcome) {
        return new DeletableTopicResult()
                .setName(name)
                .setTopicId(id)
                .setErrorCode(outcome.error().code())
                .setErrorMessage(outcome.message());
    }
}
