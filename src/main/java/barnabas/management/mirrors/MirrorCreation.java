package barnabas.management.mirrors;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import barnabas.broker.BrokerService;
import barnabas.broker.mirror.MirrorParts;
import barnabas.broker.mirror.SourceCheck;
import barnabas.management.http.ControllerRequests;
import barnabas.management.http.Json;
import barnabas.management.http.Refusal;
import barnabas.management.mirrors.MirrorViews.CreatedMirror;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MirrorImage;
import barnabas.mirror.SourceTopics;
import barnabas.mirror.TopicSelection;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Creates a mirror, after it has found that each broker has the source's file and that the source answers (rule Y22). */
record MirrorCreation(
        MirrorParts parts, BrokerService<MirrorResponder.Command> brokers, ControllerRequests controller) {
    static final Set<String> FIELDS = Set.of("name", "topics", "exclude");

    CompletionStage<HttpResponse> create(HttpRequest request, JsonNode body) {
        String name = text(body, "name");
        String topics = text(body, "topics");
        String exclude = body.hasNonNull("exclude") ? text(body, "exclude") : "";
        ControllerRequests.requireDone(MirrorImage.validateName(name), "name");
        TopicSelection selection = selection(topics, exclude);
        return requireFiles(name)
                .thenCompose(present -> checkSource(name, selection))
                .thenCompose(source -> {
                    // BEFORE the mirror creates its topics.
                    CreatedMirror created = preview(name, source);
                    MirrorImage mirror = new MirrorImage(name, source.clusterId(), topics, exclude, false);
                    return MirrorsApi.change(controller, request, new MirrorChange.Create(mirror))
                            .thenApply(done -> Json.ok(created));
                });
    }

    private static String text(JsonNode body, String field) {
        if (!body.path(field).isTextual()) {
            throw Refusal.badField(
                    field,
                    "'" + field + "' must be a text, for example {\"name\":\"old\",\"topics\":\"orders|payments\"}.");
        }
        return body.path(field).asText();
    }

    private static TopicSelection selection(String topics, String exclude) {
        if (topics.isEmpty()) {
            throw Refusal.badField("topics", "'topics' is empty. Write '.*' for all topics.");
        }
        try {
            return new TopicSelection(topics, exclude);
        } catch (IllegalArgumentException invalid) {
            throw Refusal.badRequest(String.valueOf(invalid.getMessage()));
        }
    }

    /** A broker that is down may lack the file. Its partitions then say so when it leads them. */
    private CompletionStage<?> requireFiles(String name) {
        return brokers.<MirrorResponder.FileReport>askAll(
                        parts.cluster().registered(), replyTo -> new MirrorResponder.CheckFile(name, replyTo))
                .thenAccept(answers -> answers.received().forEach((broker, report) -> {
                    if (report.fault() != null) {
                        throw Refusal.badRequest("Each broker needs the source's file, with bootstrap.servers and the"
                                + " settings for TLS and SASL. On broker " + broker + ", " + report.fault() + ".");
                    }
                }));
    }

    private CompletionStage<SourceTopics> checkSource(String name, TopicSelection selection) {
        return new SourceCheck(parts).run(name, selection).handle((source, failure) -> {
            if (source == null) {
                throw failure.getCause() instanceof SourceCheck.UnusableSourceException unusable
                        ? Refusal.badRequest(
                                "The source in " + name + ".properties cannot be mirrored: " + unusable.getMessage())
                        : new CompletionException(failure);
            }
            new TreeMap<>(source.refusals()).forEach((topic, reason) -> {
                throw Refusal.badRequest("The topic '" + topic + "' cannot be mirrored: " + reason
                        + ". Change that, or exclude the topic.");
            });
            return source;
        });
    }

    private CreatedMirror preview(String name, SourceTopics source) {
        MetadataImage image = parts.cluster().image();
        List<String> selected = source.topics().keySet().stream().sorted().toList();
        return new CreatedMirror(
                name,
                source.clusterId(),
                selected.stream().filter(topic -> image.topic(topic) == null).toList(),
                selected.stream().filter(topic -> image.topic(topic) != null).toList());
    }
}
