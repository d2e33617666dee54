package barnabas.coordinator.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import barnabas.records.LogRecord;
import barnabas.schema.Compatibility;
import barnabas.schema.Digests;
import barnabas.schema.Mode;
import barnabas.schema.Schema;
import barnabas.schema.SchemaRecord;
import barnabas.schema.SchemaReference;
import barnabas.schema.SchemaType;
import barnabas.schema.StoredSchema;
import barnabas.schema.SubjectSettings;
import barnabas.schema.Version;
import barnabas.schema.VersionKey;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SchemaRecordCodecTest {
    private static final Schema SCHEMA =
            new Schema(SchemaType.AVRO, "\"A\"", List.of(new SchemaReference("A", "a", 2)), "{}", "ZA==");

    /** Each kind of record, with its key and with its value as JSON. The names in there are the format on disk. */
    static Stream<Arguments> records() {
        return Stream.of(
                arguments(
                        new SchemaRecord.OfSchema(7, new StoredSchema(7, SCHEMA, new Digests("c", "n"), false)),
                        "schema/7",
                        "{'id':7,'schema':{'type':'AVRO','text':'\\'A\\'','references':[{'name':'A','subject':'a','version':2}],"
                                + "'metadata':'{}','descriptor':'ZA=='},'digests':{'canonical':'c','normal':'n'}}"),
                arguments(new SchemaRecord.OfSchema(7, null), "schema/7", null),
                arguments(
                        new SchemaRecord.OfVersion(new VersionKey("a/ö", 3), new Version("a/ö", 3, 7, true)),
                        "version/3/a/ö",
                        "{'subject':'a/ö','number':3,'id':7,'deleted':true}"),
                arguments(new SchemaRecord.OfVersion(new VersionKey("a", 3), null), "version/3/a", null),
                arguments(
                        new SchemaRecord.OfSettings("", new SubjectSettings(Compatibility.FULL, true, Mode.IMPORT)),
                        "settings/",
                        "{'level':'FULL','normalize':true,'mode':'IMPORT'}"),
                arguments(new SchemaRecord.OfSettings("a", null), "settings/a", null),
                arguments(new SchemaRecord.HighestId(9), "highest-id", "9"));
    }

    @ParameterizedTest
    @MethodSource("records")
    void aRecordHasItsFormatAndIsReadAgain(SchemaRecord record, String key, @Nullable String value) throws IOException {
        LogRecord encoded = SchemaRecordCodec.encode(record, 0);

        assertThat(UTF_8.decode(encoded.key().duplicate()).toString()).isEqualTo(key);
        assertThat(
                        encoded.value() == null
                                ? null
                                : new CBORMapper()
                                        .readTree(encoded.value().array())
                                        .toString()
                                        .replace('"', '\''))
                .isEqualTo(value);
        assertThat(SchemaRecordCodec.decode(encoded)).isEqualTo(record);
    }

    @Test
    void aRecordOfALaterVersionIsSkipped() {
        assertThat(SchemaRecordCodec.decode(LogRecord.of(0, UTF_8.encode("context/a"), UTF_8.encode("?"))))
                .isNull();
    }
}
