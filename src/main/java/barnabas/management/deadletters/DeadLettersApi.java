package barnabas.management.deadletters;

import static barnabas.management.http.Endpoint.GROUP_PATH;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Endpoint.post;
import static barnabas.management.http.Guarded.requires;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Route;
import barnabas.broker.ClusterView;
import barnabas.broker.queue.ShareLeaders;
import barnabas.config.ShareRows;
import barnabas.events.ChangeEvents;
import barnabas.events.Events;
import barnabas.management.deadletters.DeadLetterViews.Discarded;
import barnabas.management.deadletters.DeadLetterViews.SentBack;
import barnabas.management.groups.GroupPositions;
import barnabas.management.groups.GroupResponders;
import barnabas.management.groups.GroupViews;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Json;
import barnabas.management.http.JsonPost;
import barnabas.management.http.Refusal;
import barnabas.management.http.Subject;
import barnabas.management.http.Visitor;
import barnabas.management.messages.TopicRecords;
import barnabas.metadata.TopicImage;
import barnabas.model.FeatureLevel;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /api/groups/GROUP/redeliver} sends the failed records and the dead letters of a share group back to it,
 * or discards the failed records (rules Q31, Q42). The visitor
 * needs READ on the group, on the dead-letter topic and on the topics of the records (rule Q37).
 * {@code GET /api/groups/GROUP/dead-letters} counts those that have not been sent back.
 */
public final class DeadLettersApi implements Subject {
    /** The type of a share group in the views. */
    static final String SHARE = "share";

    /** The most requests at once. Each has a megabyte of batches in memory, and decompresses them. */
    private static final int RUNNING_MAX = 4;

    private record Order(HttpRequest request, String group, long max, boolean dryRun) {}

    private interface Change {
        void record(ChangeEvents events, String group, long records);
    }

    private final ClusterLetters.Parts parts;
    private final Events auditLog;

    /** The groups of the requests that are under way. Two requests for one group would send the same letters. */
    private final Set<String> running = new HashSet<>();

    private final Semaphore counting = new Semaphore(RUNNING_MAX);

    /** The threads of {@code blocking} may decompress records. */
    public DeadLettersApi(ClusterView cluster, ShareLeaders leaders, Events auditLog, Executor blocking) {
        this.auditLog = auditLog;
        this.parts = new ClusterLetters.Parts(
                cluster,
                new TopicRecords(cluster),
                new GroupResponders(cluster),
                new GroupPositions(cluster),
                leaders,
                blocking);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                        GROUP_PATH.slash("dead-letters"),
                        name -> requires(DESCRIBE, GROUP, name, request -> count(request, name))),
                post(
                        GROUP_PATH.slash("redeliver"),
                        name -> requires(READ, GROUP, name, request -> redeliver(request, name))));
    }

    private Route count(HttpRequest request, String group) {
        TopicImage topic = existing(group, deadLetterTopic(request, group));
        if (!counting.tryAcquire()) {
            throw new Refusal(
                    StatusCodes.TOO_MANY_REQUESTS,
                    "Too many requests count dead letters. Limit: " + RUNNING_MAX + ". Try again.");
        }
        ClusterLetters letters = new ClusterLetters(parts, group, topic, true, source -> {});
        return Json.respondLater(CompletableFuture.completedFuture(new LetterCount(letters, topic.name()))
                .thenCompose(LetterCount::count)
                .whenComplete((counted, failure) -> counting.release()));
    }

    private Route redeliver(HttpRequest request, String group) {
        return new JsonPost("max", "dryRun", "discard").route(request, body -> {
            JsonNode max = body.path("max");
            JsonNode dryRun = body.path("dryRun");
            JsonNode discard = body.path("discard");
            if (!body.isObject()
                    || !(max.isMissingNode() || (max.isIntegralNumber() && max.canConvertToLong() && max.asLong() > 0))
                    || !(dryRun.isMissingNode() || dryRun.isBoolean())
                    || !(discard.isMissingNode() || discard.isBoolean())) {
                return Json.refuse(
                        StatusCodes.BAD_REQUEST,
                        "Expected {} or a body like {\"max\":100,\"dryRun\":true}. max is a whole number from 1 on.");
            }
            Order order = new Order(request, group, max.asLong(Long.MAX_VALUE), dryRun.asBoolean());
            return discard.asBoolean()
                    ? withFailedRecords(order, failed -> discard(order, failed)).thenApply(Json::ok)
                    : sendBack(order).thenApply(Json::ok);
        });
    }

    private <T> CompletionStage<T> withFailedRecords(Order order, Function<FailedRedelivery, CompletionStage<T>> work) {
        String group = order.group();
        begin(group);
        return CompletableFuture.completedFuture(group)
                .thenCompose(parts.positions()::describe)
                .thenCompose(found -> {
                    GroupViews.Share share = found.map(GroupViews.Group::share)
                            .orElseThrow(() ->
                                    new Refusal(StatusCodes.NOT_FOUND, "There is no share group '" + group + "'."));
                    FailedRedelivery failed = new FailedRedelivery(parts.leaders(), group, share.partitions());
                    failed.topics()
                            .forEach(topic -> requireRead(
                                    order.request(), topic, "each topic of '" + group + "' with failed records"));
                    return work.apply(failed);
                })
                .whenComplete((result, failure) -> end(group));
    }

    private CompletionStage<Discarded> discard(Order order, FailedRedelivery failed) {
        return failed.run(order.max(), true, order.dryRun()).thenApply(result -> {
            audit(order, result.done(), ChangeEvents::failedRecordsDiscarded);
            return new Discarded(result.done(), result.remaining());
        });
    }

    private CompletionStage<SentBack> sendBack(Order order) {
        String name = deadLetterTopic(order.request(), order.group());
        return withFailedRecords(order, failed -> {
            boolean isMissing = parts.cluster().image().topic(name) == null;
            boolean keepsFailed = parts.cluster().image().featureLevel() >= FeatureLevel.FAILED_RECORDS;
            // Without letters to look at, the request is only good for failed records.
            TopicImage topic = isMissing && (name.isEmpty() ? keepsFailed : failed.count() > 0)
                    ? null
                    : existing(order.group(), name);
            return failed.run(order.max(), false, order.dryRun()).thenCompose(first -> {
                audit(order, first.done(), ChangeEvents::deadLettersRedelivered);
                return sendLetters(order, topic, order.max() - first.done())
                        .thenApply(letters -> new SentBack(
                                first.done() + letters.sent(),
                                letters.gone(),
                                first.remaining() + letters.remaining(),
                                letters.goneWithCopy(),
                                first.done()));
            });
        });
    }

    private CompletionStage<SentBack> sendLetters(Order order, @Nullable TopicImage topic, long max) {
        if (topic == null) {
            return CompletableFuture.completedFuture(new SentBack(0, 0, 0, 0));
        }
        ClusterLetters letters = new ClusterLetters(
                parts,
                order.group(),
                topic,
                order.dryRun(),
                source -> Visitor.require(order.request(), READ, TOPIC, source));
        return letters.spans()
                .thenCompose(new Redelivery(letters, max, System::nanoTime, parts.blocking())::run)
                .thenApply(result -> {
                    audit(order, result.sent(), ChangeEvents::deadLettersRedelivered);
                    return result;
                });
    }

    private void audit(Order order, long records, Change change) {
        if (!order.dryRun() && records > 0) {
            change.record(Visitor.changes(order.request(), auditLog), order.group(), records);
        }
    }

    private TopicImage existing(String group, String name) {
        if (name.isEmpty()) {
            throw new Refusal(
                    StatusCodes.NOT_FOUND,
                    "Group '" + group + "' has no dead-letter topic. Set its " + ShareRows.DEAD_LETTER_TOPIC.groupName()
                            + ".");
        }
        TopicImage topic = parts.cluster().image().topic(name);
        if (topic == null) {
            throw new Refusal(StatusCodes.NOT_FOUND, "The dead-letter topic '" + name + "' does not exist.");
        }
        return topic;
    }

    /** The name that the group's settings have, or an empty one. Throws if the visitor may not read that topic. */
    private String deadLetterTopic(HttpRequest request, String group) {
        String name = Objects.requireNonNullElse(
                ShareRows.DEAD_LETTER_TOPIC.ofGroup(parts.cluster().image().groupConfigs(group)), "");
        if (!name.isEmpty()) {
            requireRead(request, name, "the dead-letter topic of '" + group + "'");
        }
        return name;
    }

    /** The refusal has {@code inWords} in place of a name that the visitor may not see. */
    private static void requireRead(HttpRequest request, String topic, String inWords) {
        try {
            Visitor.require(request, READ, TOPIC, topic);
        } catch (Refusal refusal) {
            throw Visitor.of(request).mayDescribe(TOPIC, topic)
                    ? refusal
                    : new Refusal(StatusCodes.FORBIDDEN, "This needs an ACL for READ on " + inWords + ".");
        }
    }

    private synchronized void begin(String group) {
        if (running.size() >= RUNNING_MAX) {
            throw new Refusal(
                    StatusCodes.TOO_MANY_REQUESTS,
                    "Too many requests send dead letters back. Limit: " + RUNNING_MAX + ". Try again.");
        }
        if (!running.add(group)) {
            throw new Refusal(
                    StatusCodes.CONFLICT, "Another request sends the dead letters of '" + group + "' back. Try again.");
        }
    }

    private synchronized void end(String group) {
        running.remove(group);
    }
}
