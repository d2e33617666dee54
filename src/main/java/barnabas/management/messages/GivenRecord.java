package barnabas.management.messages;

import barnabas.format.RecordDecoder;
import barnabas.management.http.Refusal;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * The record in the body of a request. Key, value and headers have the form of {@link RecordJson}. The headers may also
 * be an object, which cannot repeat a name.
 */
record GivenRecord(JsonNode body) {
    static final Set<String> FIELDS = Set.of(
            "key",
            "keyBase64",
            "value",
            "valueBase64",
            "headers",
            "partition",
            "copyOf",
            "keySubject",
            "keyMessage",
            "valueSubject",
            "valueMessage");

    private static final String EXPECTED =
            "Expected a body like {\"key\":\"k\",\"value\":\"v\",\"headers\":{\"a\":\"b\"},\"partition\":0}."
                    + " Only the value is required, and it may be null.";

    /** A stored record that provides what the body leaves out. */
    record Original(String topic, int partition, long offset) {}

    /** Null unless the body has {@code copyOf}. */
    @Nullable Original original() {
        JsonNode of = body.path("copyOf");
        if (of.isMissingNode()) {
            return null;
        }
        JsonNode offset = of.path("offset");
        if (!of.path("topic").isTextual()
                || !isPartition(of.path("partition"))
                || !offset.isIntegralNumber()
                || !offset.canConvertToLong()) {
            throw Refusal.badField(
                    "copyOf", "copyOf must be like {\"topic\":\"orders\",\"partition\":0,\"offset\":1200}.");
        }
        return new Original(of.path("topic").asText(), of.path("partition").asInt(), offset.asLong());
    }

    /** Throws a {@link Refusal} if the body is wrong. */
    ProducerRecord<byte[], byte[]> to(String topic, @Nullable ConsumerRecord<byte[], byte[]> original) {
        require(has(body, "value") || original != null);
        require(!body.hasNonNull("partition") || isPartition(body.path("partition")));
        return new ProducerRecord<>(
                topic,
                body.hasNonNull("partition") ? body.path("partition").asInt() : null,
                original == null || has(body, "key") ? bytes(body, "key") : original.key(),
                original == null || has(body, "value") ? bytes(body, "value") : original.value(),
                original == null || body.has("headers") ? headers(body.path("headers")) : original.headers());
    }

    /** Encodes the JSON of a part, which is "key" or "value". */
    interface Encoder {
        byte[] encode(String part, byte[] json, String subject, @Nullable String message);
    }

    boolean namesSubject() {
        return Stream.of("keySubject", "keyMessage", "valueSubject", "valueMessage")
                .anyMatch(body::hasNonNull);
    }

    /** Encodes the key and the value, if the body has a subject for them. */
    ProducerRecord<byte[], byte[]> encode(ProducerRecord<byte[], byte[]> record, Encoder encoder) {
        // Such a header of a copied record would take precedence over the new prefix.
        Headers headers = new RecordHeaders(record.headers().toArray());
        if (body.hasNonNull("keySubject")) {
            headers.remove(RecordDecoder.KEY_HEADER);
        }
        if (body.hasNonNull("valueSubject")) {
            headers.remove(RecordDecoder.VALUE_HEADER);
        }
        return new ProducerRecord<>(
                record.topic(),
                record.partition(),
                encode("key", record.key(), encoder),
                encode("value", record.value(), encoder),
                headers);
    }

    /** A null stays null, as with Confluent's serializers. */
    private byte @Nullable [] encode(String part, byte @Nullable [] json, Encoder encoder) {
        String subject = name(part + "Subject");
        String message = name(part + "Message");
        if (subject == null && message != null) {
            throw Refusal.badField(part + "Message", "A Protobuf message needs its subject too.");
        }
        return subject == null || json == null ? json : encoder.encode(part, json, subject, message);
    }

    private @Nullable String name(String field) {
        if (body.hasNonNull(field) && !body.get(field).isTextual()) {
            throw Refusal.badField(field, field + " must be a string.");
        }
        return body.path(field).textValue();
    }

    private static boolean isPartition(JsonNode number) {
        return number.isInt() && number.asInt() >= 0;
    }

    private static boolean has(JsonNode fields, String name) {
        return fields.has(name) || fields.has(name + "Base64");
    }

    private static List<Header> headers(JsonNode given) {
        require(given.isMissingNode() || given.isContainerNode());
        List<Header> headers = new ArrayList<>();
        if (given.isArray()) {
            for (JsonNode header : given) {
                require(header.path("key").isTextual() && has(header, "value"));
                headers.add(new RecordHeader(header.path("key").asText(), bytes(header, "value")));
            }
        } else {
            given.properties()
                    .forEach(header -> headers.add(new RecordHeader(header.getKey(), utf8(header.getValue()))));
        }
        return headers;
    }

    private static byte @Nullable [] bytes(JsonNode fields, String name) {
        JsonNode base64 = fields.path(name + "Base64");
        if (base64.isMissingNode()) {
            return utf8(fields.path(name));
        }
        require(base64.isTextual() && !fields.has(name));
        try {
            return Base64.getDecoder().decode(base64.asText());
        } catch (IllegalArgumentException e) {
            throw Refusal.badField(name + "Base64", name + "Base64 is not Base64: " + e.getMessage() + ".");
        }
    }

    private static byte @Nullable [] utf8(JsonNode text) {
        require(text.isTextual() || text.isNull() || text.isMissingNode());
        return text.isTextual() ? text.asText().getBytes(StandardCharsets.UTF_8) : null;
    }

    private static void require(boolean understood) {
        if (!understood) {
            throw Refusal.badRequest(EXPECTED);
        }
    }
}
