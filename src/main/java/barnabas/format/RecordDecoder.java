package barnabas.format;

import barnabas.schema.Analysis;
import barnabas.schema.SchemaId;
import barnabas.schema.SchemaRefusal;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Decodes the keys and values of one reader to JSON (rule R21). It blocks while it reads a schema. Used by one thread at a time. */
public final class RecordDecoder {
    /** The headers in which newer serializers can name the schemas. */
    public static final String KEY_HEADER = "__key_schema_id";

    public static final String VALUE_HEADER = "__value_schema_id";

    /** The schema may be registered later, or the registry may be back. */
    private static final Duration ASK_AGAIN_AFTER = Duration.ofSeconds(10);

    private static final int ENTRY_BYTES = 256;

    /**
     * How much memory a decoder may take.
     *
     * @param schemaBytes for the texts of all schemas that are kept parsed
     * @param jsonChars for one key or value
     */
    public record Limits(long schemaBytes, int jsonChars) {
        public static final Limits DEFAULT = new Limits(8 << 20, 4 << 20);
    }

    /** Has a codec, or the sentence that says why there is none. */
    private record Known(@Nullable RecordCodec codec, String failure, long bytes, long readNanos) {}

    private final SchemaSource source;
    private final Limits limits;
    private final LongSupplier nanos;

    /** The schema that was used longest ago comes first. */
    private final Map<SchemaId, Known> known = new LinkedHashMap<>(16, 0.75f, true);

    private long knownBytes;

    /** @param nanos a monotonic clock */
    public RecordDecoder(SchemaSource source, Limits limits, LongSupplier nanos) {
        this.source = source;
        this.limits = limits;
        this.nanos = nanos;
    }

    public DecodedRecord decode(ConsumerRecord<byte[], byte[]> record) {
        return new DecodedRecord(
                decode(record.key(), record.headers().lastHeader(KEY_HEADER)),
                decode(record.value(), record.headers().lastHeader(VALUE_HEADER)));
    }

    private DecodedRecord.@Nullable Part decode(byte @Nullable [] data, @Nullable Header header) {
        return data == null
                ? null
                : SchemaPrefix.of(data, header).map(this::decode).orElse(null);
    }

    private DecodedRecord.Part decode(SchemaPrefix prefix) {
        Known schema = find(prefix.id());
        if (schema.codec() == null) {
            return new DecodedRecord.Part(prefix.id(), null, schema.failure());
        }
        LimitedText output = JsonOutput.text(limits.jsonChars());
        try {
            JsonGenerator json = JsonOutput.generator(output);
            schema.codec().decode(prefix.indexes(), prefix.payload(), json);
            json.close();
            return new DecodedRecord.Part(prefix.id(), output.toString(), null);
        } catch (IOException | RuntimeException unfit) {
            // The libraries report damaged records with many kinds of exceptions.
            return new DecodedRecord.Part(
                    prefix.id(),
                    null,
                    "It cannot be decoded with the schema " + prefix.id() + ": "
                            + UnfitRecordException.of(unfit).getMessage() + ".");
        }
    }

    private Known find(SchemaId id) {
        Known schema = known.get(id);
        if (schema == null
                || (schema.codec() == null && nanos.getAsLong() - schema.readNanos() > ASK_AGAIN_AFTER.toNanos())) {
            knownBytes -= schema == null ? 0 : schema.bytes();
            schema = read(id);
            known.put(id, schema);
            knownBytes += schema.bytes();
            for (Iterator<Known> oldest = known.values().iterator();
                    knownBytes > limits.schemaBytes() && known.size() > 1; ) {
                knownBytes -= oldest.next().bytes();
                oldest.remove();
            }
        }
        return schema;
    }

    private Known read(SchemaId id) {
        try {
            Analysis.Resolved resolved = source.resolve(source.byId(id), limits.schemaBytes());
            return new Known(ParsedSchema.of(resolved).codec(), "", ENTRY_BYTES + resolved.bytes(), nanos.getAsLong());
        } catch (SchemaRefusal refusal) {
            String failure = "The schema " + id + " cannot be read. " + refusal.getMessage();
            return new Known(null, failure, ENTRY_BYTES + failure.length(), nanos.getAsLong());
        }
    }
}
