package barnabas.management.messages;

import barnabas.format.DecodedRecord;
import barnabas.management.http.Json;
import com.fasterxml.jackson.databind.util.RawValue;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Formats a record as one line of JSON, for downloads and for {@code barnabas consume}.
 * Valid UTF-8 becomes a string. Other bytes are encoded as Base64, and
 * {@code Base64} is appended to the name of the field, so that nothing is lost.
 */
public final class RecordJson {
    private RecordJson() {}

    public static byte[] of(ConsumerRecord<byte[], byte[]> record) {
        return of(record, DecodedRecord.NONE);
    }

    /** Has further fields for a key or a value that names a schema. */
    public static byte[] of(ConsumerRecord<byte[], byte[]> record, DecodedRecord decoded) {
        return of(record, decoded, TransactionOutcome.COMMITTED);
    }

    /** Marks a record that a consumer of committed records would not get. */
    public static byte[] of(ConsumerRecord<byte[], byte[]> record, DecodedRecord decoded, TransactionOutcome outcome) {
        var json = new LinkedHashMap<String, Object>();
        json.put("topic", record.topic());
        json.put("partition", record.partition());
        json.put("offset", record.offset());
        json.put("timestamp", record.timestamp());
        if (outcome != TransactionOutcome.COMMITTED) {
            json.put("transaction", outcome.word());
        }
        record.deliveryCount().ifPresent(count -> json.put("deliveryCount", count));
        putBytes(json, "key", record.key());
        putDecoded(json, "key", decoded.key());
        putBytes(json, "value", record.value());
        putDecoded(json, "value", decoded.value());
        List<Map<String, Object>> headers = new ArrayList<>();
        for (Header header : record.headers()) {
            var one = new LinkedHashMap<String, Object>();
            one.put("key", header.key());
            putBytes(one, "value", header.value());
            headers.add(one);
        }
        if (!headers.isEmpty()) {
            json.put("headers", headers);
        }
        return (Json.text(json) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private static void putDecoded(Map<String, Object> json, String name, DecodedRecord.@Nullable Part part) {
        if (part != null) {
            json.put(name + "SchemaId", part.schema().toString());
            if (part.json() == null) {
                json.put(name + "Failure", String.valueOf(part.failure()));
            } else {
                json.put(name + "Decoded", new RawValue(part.json()));
            }
        }
    }

    @SuppressWarnings("NullAway") // A null in the map becomes a null in JSON.
    private static void putBytes(Map<String, Object> json, String name, byte[] bytes) {
        if (bytes == null) {
            json.put(name, null);
            return;
        }
        try {
            json.put(
                    name,
                    StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(bytes))
                            .toString());
        } catch (CharacterCodingException e) {
            json.put(name + "Base64", Base64.getEncoder().encodeToString(bytes));
        }
    }
}
