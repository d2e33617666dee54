package barnabas.management.console;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import barnabas.broker.queue.DeadLetterHeaders;
import barnabas.management.http.Api;
import barnabas.model.PartitionId;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** The page of one message, with the form that sends it again. */
record MessagePage(Api api, Pages pages) {
    /** How many bytes of a key or a value are shown. */
    private static final int BYTES_SHOWN = 64 * 1024;

    /** How many bytes of each header are shown. A message may have many headers. */
    private static final int HEADER_BYTES_SHOWN = 4 * 1024;

    /** Where a message is stored. It is also the field {@code copyOf} of a request. */
    record Place(String topic, int partition, long offset) {}

    /** @param written whether the user has just written the message */
    CompletionStage<HttpResponse> show(Place place, boolean written) {
        return find(
                place,
                Form.EMPTY,
                found -> page(place, found, Form.of(original(place, found).fields()), written));
    }

    CompletionStage<HttpResponse> sendAgain(Place place, Form form) {
        return find(
                place,
                form,
                found -> form.text("topic").isEmpty()
                        ? page(
                                place,
                                found,
                                form.refused("topic", "Enter the topic to which the message is sent."),
                                false)
                        : new MessageForm(form)
                                .send(
                                        api,
                                        form.text("topic"),
                                        original(place, found),
                                        refused -> page(place, found, refused, false)));
    }

    private static MessageForm.Original original(Place place, Api.Answer found) {
        return new MessageForm.Original(place, found.tree().at("/messages/0"));
    }

    private CompletionStage<HttpResponse> find(
            Place place, Form form, Function<Api.Answer, CompletionStage<HttpResponse>> then) {
        return read(place, "offset", place.offset(), BYTES_SHOWN).thenCompose(answer -> {
            if (!answer.isOk()) {
                return pages.failure(answer, form);
            }
            return Objects.equals(firstOffset(answer), place.offset())
                    ? then.apply(answer)
                    : pages.failure(
                            404,
                            "There is no message at offset " + place.offset() + " of '" + place.topic() + "-"
                                    + place.partition() + "'.");
        });
    }

    /** @param parameter {@code offset} for the first message from there on, or {@code before} for the last one below */
    private CompletionStage<Api.Answer> read(Place place, String parameter, long offset, int bytes) {
        return api.get(Api.uri(
                List.of("topics", place.topic(), "messages"),
                Map.of("partition", place.partition(), parameter, offset, "limit", 1, "bytes", bytes)));
    }

    private static @Nullable Long firstOffset(Api.Answer answer) {
        JsonNode offset = answer.tree().at("/messages/0/offset");
        return offset.isNumber() ? offset.asLong() : null;
    }

    /** The neighbours are looked up, because markers, elections and compaction leave offsets without a message. */
    private CompletionStage<HttpResponse> page(Place place, Api.Answer found, Form form, boolean written) {
        MessageForm.Original original = original(place, found);
        Map<String, @Nullable Object> model = new HashMap<>(Map.of(
                "topic",
                place.topic(),
                "message",
                view(found),
                "editable",
                original.fields().keySet(),
                "written",
                written));
        return read(place, "before", place.offset(), 1)
                .thenAccept(previous -> model.put("previous", firstOffset(previous)))
                .thenCompose(done -> read(place, "offset", place.offset() + 1, 1))
                .thenAccept(next -> model.put("next", firstOffset(next)))
                .thenCompose(done -> sourceOfDeadLetter(original.message()))
                .thenAccept(source -> model.put("source", source.orElse(null)))
                .thenCompose(done -> pages.page("message", model, form));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, @Nullable Object> view(Api.Answer found) {
        Map<String, @Nullable Object> message = new HashMap<>(
                ((List<Map<String, @Nullable Object>>) found.body().getOrDefault("messages", List.of())).get(0));
        message.put(
                "key",
                RecordPreview.detailView(RecordPreview.asKey(MessageListPage.data(message, "key")), BYTES_SHOWN));
        message.put("value", RecordPreview.detailView(MessageListPage.data(message, "value"), BYTES_SHOWN));
        List<Map<String, @Nullable Object>> headers = new ArrayList<>();
        for (Map<String, @Nullable Object> header :
                (List<Map<String, @Nullable Object>>) message.getOrDefault("headers", List.of())) {
            Map<String, @Nullable Object> shown =
                    RecordPreview.detailView(MessageListPage.data(header, "value"), HEADER_BYTES_SHOWN);
            shown.put("name", header.get("name"));
            headers.add(shown);
        }
        message.put("headers", headers);
        return message;
    }

    /** The record for which a dead letter stands. It is {@code gone} if its topic was deleted, or created again. */
    private CompletionStage<Optional<Map<String, Object>>> sourceOfDeadLetter(JsonNode message) {
        Headers headers = new RecordHeaders();
        message.path("headers")
                .forEach(header -> headers.add(
                        header.path("name").asText(),
                        header.at("/value/text").asText().getBytes(StandardCharsets.UTF_8)));
        DeadLetterHeaders.Source source = DeadLetterHeaders.source(headers);
        if (source == null || !Topic.isValid(source.partition().topic())) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        PartitionId partition = source.partition();
        return api.get(Api.uri(List.of("topics", partition.topic()), Map.of("limit", 1)))
                .thenApply(topic -> {
                    boolean isAnother = topic.isOk()
                            && !partition.topicId().equals(Uuid.ZERO_UUID)
                            && !partition
                                    .topicId()
                                    .toString()
                                    .equals(topic.body().get("id"));
                    return Optional.of(Map.of(
                            "group", source.group(),
                            "topic", partition.topic(),
                            "partition", partition.partition(),
                            "offset", source.offset(),
                            "gone", isAnother || topic.status() == StatusCodes.NOT_FOUND.intValue()));
                });
    }
}
