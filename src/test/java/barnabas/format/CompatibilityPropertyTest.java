package barnabas.format;

import static barnabas.format.Schemas.whyCannotRead;
import static barnabas.format.Schemas.withPrefix;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import barnabas.schema.Schema;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.apache.avro.Conversions;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericEnumSymbol;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.Test;

/**
 * What rule R16 calls compatible can really be read. Each seed makes two schemas that are alike, and records of the writer.
 * The format's own library then reads them with the reader's schema.
 */
class CompatibilityPropertyTest {
    private static final int SEEDS = Integer.getInteger("schemas.seeds", 1000);

    private interface Reading {
        void check(Schema reader, Schema writer, Random random) throws Exception;
    }

    private static void forCompatiblePairs(Function<SchemaGenerator, Schema> format, Reading reading) {
        int compatible = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            SchemaGenerator first = SchemaGenerator.of(random);
            Schema writer = format.apply(first);
            Schema reader = format.apply(first.changed(random));
            if (!reader.equals(writer) && whyCannotRead(reader, writer).isEmpty()) {
                compatible++;
                assertThatCode(() -> reading.check(reader, writer, random))
                        .as("seed=%d%nreader=%s%nwriter=%s", seed, reader.text(), writer.text())
                        .doesNotThrowAnyException();
            }
        }
        assertThat(compatible).as("changes that are compatible").isBetween(SEEDS / 25, SEEDS * 9 / 10);
    }

    @Test
    void avro() {
        forCompatiblePairs(SchemaGenerator::avro, (reader, writer, random) -> {
            org.apache.avro.Schema written = parsed(writer);
            Schemas schemas = new Schemas();
            int id = schemas.add(writer);
            for (int count = 0; count < 5; count++) {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                new GenericDatumWriter<>(written)
                        .write(
                                randomValue(written, random),
                                EncoderFactory.get().directBinaryEncoder(bytes, null));
                byte[] value = withPrefix(id, bytes.toByteArray());

                assertSameValue(
                        read(bytes.toByteArray(), written, parsed(reader)),
                        read(bytes.toByteArray(), written, written));
                assertThat(schemas.encoder(id, null)
                                .encode(schemas.decode(value).json().getBytes(UTF_8)))
                        .as("the record after our decoder and encoder")
                        .isEqualTo(value);
            }
        });
    }

    /** Our own code compares the symbols of enums. */
    @Test
    void withoutLogicalTypesTheVerdictIsThatOfAvrosLibrary() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            SchemaGenerator first = SchemaGenerator.of(random);
            Schema writer = first.avro().withText(first.avro().text().replace("logicalType", "note"));
            Schema reader = first.changed(random).avro();

            assertThat(whyCannotRead(reader, writer).isEmpty())
                    .as("seed=%d%nreader=%s%nwriter=%s", seed, reader.text(), writer.text())
                    .isEqualTo(SchemaCompatibility.checkReaderWriterCompatibility(parsed(reader), parsed(writer))
                                    .getType()
                            == SchemaCompatibility.SchemaCompatibilityType.COMPATIBLE);
        }
    }

    private static org.apache.avro.Schema parsed(Schema schema) {
        return new org.apache.avro.Schema.Parser().parse(schema.text());
    }

    /** Each number is 7, and each text or array of bytes is "7", so that a promotion rounds nothing. */
    private static Object randomValue(org.apache.avro.Schema type, Random random) {
        return switch (type.getType()) {
            case NULL -> null;
            case BOOLEAN -> random.nextBoolean();
            case INT -> Integer.valueOf(7);
            case LONG -> Long.valueOf(7);
            case FLOAT -> Float.valueOf(7);
            case DOUBLE -> Double.valueOf(7);
            case STRING -> "7";
            case BYTES -> UTF_8.encode("7");
            case FIXED -> new GenericData.Fixed(type);
            case ENUM ->
                new GenericData.EnumSymbol(
                        type,
                        type.getEnumSymbols()
                                .get(random.nextInt(type.getEnumSymbols().size())));
            case UNION ->
                randomValue(type.getTypes().get(random.nextInt(type.getTypes().size())), random);
            case ARRAY -> List.of(randomValue(type.getElementType(), random));
            case MAP -> Map.of("key", randomValue(type.getValueType(), random));
            case RECORD -> {
                GenericRecord record = new GenericData.Record(type);
                type.getFields().forEach(field -> record.put(field.name(), randomValue(field.schema(), random)));
                yield record;
            }
        };
    }

    private static Object read(byte[] record, org.apache.avro.Schema writer, org.apache.avro.Schema reader)
            throws IOException {
        GenericData model = new GenericData().setFastReaderEnabled(false);
        model.addLogicalTypeConversion(new Conversions.DecimalConversion());
        model.addLogicalTypeConversion(new TimeConversions.DateConversion());
        model.addLogicalTypeConversion(new TimeConversions.TimestampMillisConversion());
        model.addLogicalTypeConversion(new TimeConversions.TimestampMicrosConversion());
        // If Avro 1.12.2 knows how many bytes are left, it expects eight for each float that becomes a double.
        InputStream ofUnknownLength = new BufferedInputStream(new ByteArrayInputStream(record));
        return new GenericDatumReader<>(writer, reader, model)
                .read(null, DecoderFactory.get().directBinaryDecoder(ofUnknownLength, null));
    }

    /** A type may gain or lose its logical type, and an enum may have a default (rule R16). */
    private static void assertSameValue(Object read, Object written) {
        switch (written) {
            case GenericRecord record ->
                record.getSchema().getFields().stream()
                        .map(org.apache.avro.Schema.Field::name)
                        .filter(((GenericRecord) read)::hasField)
                        .forEach(name -> assertSameValue(((GenericRecord) read).get(name), record.get(name)));
            case List<?> items -> assertSameValue(((List<?>) read).getFirst(), items.getFirst());
            case Map<?, ?> map -> assertSameValue(List.copyOf(((Map<?, ?>) read).values()), List.copyOf(map.values()));
            case GenericEnumSymbol<?> symbol ->
                assertThat(read.toString())
                        .isIn(
                                symbol.toString(),
                                ((GenericEnumSymbol<?>) read).getSchema().getEnumDefault());
            case null -> assertThat(read).isNull();
            default -> {
                if (isLogical(read) == isLogical(written)) {
                    assertThat(plain(read)).isEqualTo(plain(written));
                }
            }
        }
    }

    private static boolean isLogical(Object value) {
        return value instanceof Temporal || value instanceof BigDecimal;
    }

    private static Object plain(Object value) {
        return switch (value) {
            case Number number -> number.doubleValue();
            case ByteBuffer bytes -> UTF_8.decode(bytes).toString();
            default -> value.toString();
        };
    }

    @Test
    void protobuf() {
        forCompatiblePairs(SchemaGenerator::protobuf, (reader, writer, random) -> {
            Descriptor read = firstMessageOf(reader);
            Descriptor written = firstMessageOf(writer);
            for (int record = 0; record < 10; record++) {
                Message message = randomMessage(written, random);
                assertKeepsKnownFields(DynamicMessage.parseFrom(read, message.toByteString()), message);
            }
        });
    }

    private static Descriptor firstMessageOf(Schema schema) {
        return new ProtobufFiles(List.of())
                .link("test", schema)
                .file()
                .getMessageTypes()
                .get(0);
    }

    private static Message randomMessage(Descriptor type, Random random) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            if (field.isRequired() || random.nextInt(4) > 0) {
                Object value = switch (field.getJavaType()) {
                    case INT -> Integer.valueOf(7);
                    case LONG -> Long.valueOf(7);
                    case FLOAT -> Float.valueOf(7);
                    case STRING -> "7";
                    case BYTE_STRING -> ByteString.copyFromUtf8("7");
                    default -> randomMessage(field.getMessageType(), random);
                };
                message.setField(field, field.isRepeated() ? List.of(value) : value);
            }
        }
        return message.build();
    }

    /** A reader that merely does not fail may have dropped a field, or read another value. */
    private static void assertKeepsKnownFields(Message read, Message written) {
        written.getAllFields().forEach((field, value) -> {
            FieldDescriptor known = read.getDescriptorForType().findFieldByNumber(field.getNumber());
            if (known != null) {
                assertThat(read.getAllFields()).containsKey(known);
                Object found = known.isRepeated() ? read.getRepeatedField(known, 0) : read.getField(known);
                if (found instanceof Message inner) {
                    assertKeepsKnownFields(inner, (Message) (value instanceof List<?> list ? list.get(0) : value));
                } else {
                    assertThat(found).isIn(7, 7L, 7f, "7", ByteString.copyFromUtf8("7"));
                }
            }
        });
    }

    @Test
    void json() {
        forCompatiblePairs(SchemaGenerator::json, (reader, writer, random) -> {
            SchemaRegistry library = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);
            com.networknt.schema.Schema read = library.getSchema(reader.text());
            com.networknt.schema.Schema written = library.getSchema(writer.text());
            for (int record = 0; record < 200; record++) {
                JsonNode document = JsonText.parse(SchemaGenerator.jsonDocument(random, 0));
                if (written.validate(document).isEmpty()) {
                    assertThat(read.validate(document)).as(document.toString()).isEmpty();
                }
            }
        });
    }
}
