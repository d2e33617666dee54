package barnabas.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import barnabas.schema.Analysis;
import barnabas.schema.Compatibility;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaId;
import barnabas.schema.SchemaReference;
import barnabas.schema.SchemaType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Schemas in memory, as the analyser and the codecs of records get them. Each subject is its own id. */
final class Schemas implements SchemaSource {
    private final List<Schema> all = new ArrayList<>();
    private int reads;

    /** The texts of these tests have single quotes in place of double ones. */
    static Schema of(SchemaType type, String text) {
        return new Schema(type, text.replace('\'', '"'), List.of(), null);
    }

    static Schema proto3(String declarations) {
        return of(SchemaType.PROTOBUF, "syntax = 'proto3'; package shop; " + declarations);
    }

    static Analysis.Resolved alone(Schema schema) {
        return new Analysis.Resolved(schema, List.of());
    }

    /** Checks a schema as a registration at the level BACKWARD does. */
    static Analysis.Result analyse(Analysis.Resolved reader, Analysis.Resolved... writers) {
        List<Analysis.Earlier> earlier = Stream.of(writers)
                .map(writer -> new Analysis.Earlier(1, writer))
                .toList();
        return SchemaAnalyser.analyse(new Analysis(
                reader, Analysis.Form.CANONICAL, new Analysis.Comparison(Compatibility.BACKWARD, earlier, Set.of())));
    }

    static List<String> whyCannotRead(Schema reader, Schema writer) {
        return analyse(alone(reader), alone(writer)).incompatibilities();
    }

    static ConsumerRecord<byte[], byte[]> record(byte[] value) {
        return new ConsumerRecord<>("orders", 0, 0, null, value);
    }

    /** Returns the id. */
    int add(Schema schema) {
        all.add(schema);
        return all.size();
    }

    int reads() {
        return reads;
    }

    RecordEncoder encoder(int id, String message) {
        return new RecordEncoder(this, Integer.toString(id), message, RecordDecoder.Limits.DEFAULT);
    }

    byte[] encode(int id, String json) {
        return encoder(id, null).encode(json.replace('\'', '"').getBytes(UTF_8));
    }

    RecordDecoder decoder() {
        return new RecordDecoder(this, RecordDecoder.Limits.DEFAULT, () -> 0);
    }

    DecodedRecord.Part decode(byte[] value) {
        return decoder().decode(record(value)).value();
    }

    static byte[] withPrefix(int id, byte[] payload) {
        return ByteBuffer.allocate(5 + payload.length)
                .put(SchemaPrefix.withId(id))
                .put(payload)
                .array();
    }

    @Override
    public Schema byId(SchemaId id) {
        reads++;
        return IntStream.range(0, all.size())
                .filter(index -> id.equals(new SchemaId.Numeric(index + 1))
                        || id.equals(new SchemaId.Guid(all.get(index).guid())))
                .mapToObj(all::get)
                .findFirst()
                .orElseThrow(() -> SchemaError.UNKNOWN_SCHEMA.because("There is none."));
    }

    @Override
    public Schema byReference(SchemaReference reference) {
        return latestOf(reference.subject()).schema();
    }

    @Override
    public Latest latestOf(String subject) {
        return new Latest(Integer.parseInt(subject), all.get(Integer.parseInt(subject) - 1));
    }
}
