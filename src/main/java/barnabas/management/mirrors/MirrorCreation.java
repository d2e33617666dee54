package barnabas.management.mirrors;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import barnabas.broker.mirror.MirrorBrokers;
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
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates a mirror, after it has found that each broker has the source's file and that the source answers (rule Y22). */
record MirrorCreation(MirrorParts parts, ControllerRequests controller) {
    static final Set<String> FIELDS =
            Stream.concat(Stream.of("name"), MirrorFields.NAMES.stream()).collect(Collectors.toUnmodifiableSet());

    CompletionStage<HttpResponse> create(HttpRequest request, JsonNode body) {
        String name = MirrorFields.text(body, "name");
        MirrorFields fields = MirrorFields.parse(body);
        String topics = fields.topics();
        if (name == null || topics == null) {
            throw Refusal.badRequest(
                    "The body needs a name and topics, for example {\"name\":\"old\",\"topics\":\"orders|payments\"}.");
        }
        ControllerRequests.requireDone(MirrorImage.validateName(name), "name");
        return requireFiles(name)
                .thenCompose(present -> checkSource(name, fields.selection()))
                .thenCompose(source -> {
                    // BEFORE the mirror creates its topics.
                    CreatedMirror created = preview(name, source);
                    MirrorImage mirror = new MirrorImage(
                            name,
                            source.clusterId(),
                            topics,
                            Objects.requireNonNullElse(fields.exclude(), ""),
                            Objects.requireNonNullElse(fields.throttle(), MirrorImage.NO_THROTTLE),
                            false);
                    return MirrorsApi.change(controller, request, new MirrorChange.Create(mirror))
                            .thenApply(done -> Json.ok(created));
                });
    }

    private CompletionStage<?> requireFiles(String name) {
        return new MirrorBrokers(parts)
                .fileFault(name)
                .thenAccept(found -> found.ifPresent(fault -> {
                    throw Refusal.badRequest(
                            "Each broker needs the source's file, with bootstrap.servers and the settings for TLS and SASL. "
                                    + fault + ".");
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
