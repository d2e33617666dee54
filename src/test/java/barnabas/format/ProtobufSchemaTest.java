package barnabas.format;

import static barnabas.format.Schemas.alone;
import static barnabas.format.Schemas.analyse;
import static barnabas.format.Schemas.proto3;
import static barnabas.format.Schemas.whyCannotRead;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.schema.Analysis;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaRefusal;
import barnabas.schema.SchemaType;
import com.google.protobuf.Any;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules R11 to R17 for Protobuf. */
class ProtobufSchemaTest {
    private static final String EVERYTHING = """
            syntax = 'proto3';
            package shop; // Comments stay in the text that was sent { [ <
            import 'google/protobuf/timestamp.proto';
            import 'google/protobuf/descriptor.proto';
            import 'google/type/money.proto';
            import 'confluent/type/decimal.proto';
            import 'confluent/meta.proto';
            option java_package = 'com.shop';
            extend google.protobuf.FieldOptions { repeated string note = 50000; }
            message Order {
              message First {}
              map<string, Line> lines_by_name = 7;
              message Line { optional int32 count = 1 [json_name = 'n', deprecated = true]; }
              google.protobuf.Timestamp placed = 2 [(note) = 'a\\'ä\\n', (note) = 'b'];
              oneof payment { google.type.Money cash = 4; string card = 3; }
              confluent.type.Decimal tax = 1 [(confluent.field_meta) = { params: [{key: 'scale', value: '2'}] }];
              State state = 5 [(confluent.field_meta).doc = 'd'];
              enum State { option allow_alias = true; NEW = 0; OPEN = 0; LOST = -1; reserved 5 to 6; }
              reserved 8, 10 to max;
              reserved 'price';
            }
            service Till { rpc Pay(stream Order) returns (Order.Line) { option deprecated = true; } }
            """;

    private static Analysis.Result register(String text) {
        return analyse(alone(Schemas.of(SchemaType.PROTOBUF, text)));
    }

    private static FileDescriptorProto descriptorOf(Analysis.Result result) throws IOException {
        return FileDescriptorProto.parseFrom(
                Base64.getDecoder().decode(result.schema().descriptor()));
    }

    private static String base64(FileDescriptorProto file) {
        return Base64.getEncoder().encodeToString(file.toByteArray());
    }

    @Test
    void aTextAndItsDescriptorAreTheSameSchema() throws IOException {
        Analysis.Result text = register(EVERYTHING);
        String sent =
                base64(descriptorOf(text).toBuilder().setName("order.proto").build());
        Analysis.Result descriptor = register(sent);

        assertThat(text.schema().text()).contains("// Comments stay");
        assertThat(descriptor.schema().descriptor()).isEqualTo(text.schema().descriptor());
        assertThat(descriptor.digests()).isEqualTo(text.digests());
        assertThat(descriptorOf(register(descriptor.schema().text()))).isEqualTo(descriptorOf(text));
        assertThat(descriptor.schema().text())
                .contains("map<string, .shop.Order.Line> lines_by_name = 7;")
                .contains("optional int32 count = 1 [json_name = \"n\", deprecated = true];")
                .contains("[(shop.note) = \"a\\\"ä\\012\", (shop.note) = \"b\"]")
                .contains("[(confluent.field_meta) = { params { key: \"scale\" value: \"2\" } }]")
                .contains("reserved 10 to max;");
    }

    /** Google has compiled these descriptors with {@code protoc}, from the texts beside them. */
    @Test
    void aTextBecomesTheDescriptorThatProtocMakes() throws IOException {
        for (FileDescriptor compiled : List.of(
                TimestampProto.getDescriptor(),
                StructProto.getDescriptor(),
                TypeProto.getDescriptor(),
                ApiProto.getDescriptor())) {
            String text = textInTheLibrary(compiled.getName());
            Analysis.Result ours = analyse(alone(new Schema(SchemaType.PROTOBUF, text, List.of(), null)));

            assertThat(withoutJsonNames(descriptorOf(ours).toBuilder()
                            .setName(compiled.getName())
                            .build()))
                    .isEqualTo(withoutJsonNames(compiled.toProto()));
            assertThat(register(base64(compiled.toProto())).digests()).isEqualTo(ours.digests());
        }
    }

    private static String textInTheLibrary(String name) throws IOException {
        try (ZipFile jar = new ZipFile(new File(URI.create(
                Any.class.getProtectionDomain().getCodeSource().getLocation().toString())))) {
            return new String(jar.getInputStream(jar.getEntry(name)).readAllBytes(), UTF_8);
        }
    }

    private static String withoutJsonNames(FileDescriptorProto file) {
        return file.toString().replaceAll(" *json_name: .*\n", "");
    }

    @Test
    void defaultsAndExtensionsOfProto2SurviveBothWays() throws IOException {
        Analysis.Result text = register(
                "message M { required bytes b = 1 [default = '\\xff\\0']; optional double d = 2 [default = -inf];"
                        + " optional uint64 u = 3 [default = 18446744073709551615]; repeated int32 p = 4 [packed = true];"
                        + " extensions 100 to 199; extend M { optional string e = 100; } }");

        assertThat(descriptorOf(
                        register(register(text.schema().descriptor()).schema().text())))
                .isEqualTo(descriptorOf(text));
    }

    @Test
    void numbersAndStringsMeanWhatTheyMeanForProtoc() throws IOException {
        DescriptorProto message = descriptorOf(
                        register(
                                "message M { optional string s = 010 [default = '\\303\\251é\\u00e9\\\\u00e9\\ud83d\\ude00\\U0001f600']; optional bytes b = 1 [default = '€']; }"))
                .getMessageType(0);

        assertThat(message.getField(0).getNumber()).isEqualTo(8);
        assertThat(message.getField(0).getDefaultValue()).isEqualTo("ééé\\u00e9😀😀");
        assertThat(message.getField(1).getDefaultValue()).isEqualTo("\\342\\202\\254");
    }

    @Test
    void theNormalFormSortsFieldsButKeepsThePositionsOfMessages() throws IOException {
        Schema sent = Schemas.of(SchemaType.PROTOBUF, EVERYTHING);
        Analysis.Result normal = SchemaAnalyser.analyse(new Analysis(alone(sent), Analysis.Form.NORMAL, null));
        DescriptorProto order = descriptorOf(normal).getMessageType(0);

        assertThat(order.getFieldList()).extracting(field -> field.getNumber()).containsExactly(1, 2, 3, 4, 5, 7);
        assertThat(order.getNestedTypeList())
                .extracting(DescriptorProto::getName)
                .containsExactly("First", "LinesByNameEntry", "Line");
        assertThat(normal.digests().normal())
                .isEqualTo(register(EVERYTHING).digests().normal());
        assertThat(normal.digests().canonical())
                .isNotEqualTo(register(EVERYTHING).digests().canonical());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            int32 a = 1; string b = 2;                       | int32 a = 1;                          |
            int64 renamed = 1;                               | int32 a = 1; string b = 2;            |
            E a = 1; enum E { X = 0; }                       | bool a = 1;                           |
            repeated bytes a = 1;                            | string a = 1;                         |
            map<string, int64> renamed = 1;                  | map<string, int32> a = 1;             |
            oneof o { int32 a = 1; int32 b = 2; }            | optional int32 a = 1;                 |
            int32 a = 1; int32 b = 2;                        | oneof o { int32 a = 1; int32 b = 2; } |
            sint32 a = 1;                                    | int32 a = 1;                          | 'a' (number 1) of shop.M has the type sint32, and those records have int32
            map<string, string> a = 1;                       | map<string, int32> a = 1;             | 'value' (number 2) of shop.M.AEntry has the type string
            N a = 1; message N {}                            | M a = 1;                              | has the type shop.M.N, and those records have shop.M
            int32 a = 1;                                     | repeated int32 a = 1;                 | 'a' (number 1) of shop.M is not repeated
            int32 a = 1;                                     | message N {}                          | the message shop.M.N of those records is missing
            oneof o { int32 a = 1; int32 b = 2; }            | int32 a = 1; int32 b = 2;             | 'b' (number 2) of shop.M is in the oneof 'o' with 'a'
            oneof o { int32 a = 1; } int32 b = 2;            | oneof o { int32 a = 1; int32 b = 2; } | 'b' (number 2) of shop.M of those records is missing in the oneof 'o'
            """)
    void anIncompatibilityNamesItsFieldAndItsVersion(String reader, String writer, String cause) {
        List<String> found = whyCannotRead(proto3("message M {" + reader + "}"), proto3("message M {" + writer + "}"));

        if (cause == null) {
            assertThat(found).isEmpty();
        } else {
            assertThat(found).singleElement().asString().contains("records of version 1", cause);
        }
    }

    @Test
    void aRequiredFieldCanNeitherComeNorGoAndThePackageStays() {
        Schema with = Schemas.of(SchemaType.PROTOBUF, "message M { required int32 a = 1; }");
        Schema without = Schemas.of(SchemaType.PROTOBUF, "message M {}");

        assertThat(whyCannotRead(with, without)).singleElement().asString().contains("is required, but");
        assertThat(whyCannotRead(without, with)).singleElement().asString().contains("is required in those records");
        assertThat(whyCannotRead(proto3("message M {}"), without))
                .singleElement()
                .asString()
                .contains("the package is 'shop'");
    }

    @Test
    void aChangeInAnImportedFileCounts() {
        Function<String, Analysis.Resolved> withZip = type -> new Analysis.Resolved(
                proto3("import 'address.proto'; message M { Address home = 1; }"),
                List.of(new Analysis.Dependency("address.proto", proto3("message Address { " + type + " zip = 1; }"))));

        assertThat(analyse(withZip.apply("string"), withZip.apply("int32")).incompatibilities())
                .singleElement()
                .asString()
                .contains("'zip' (number 1) of shop.Address");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            syntax = 'proto3'; message M { int32 a = 1 }              | line 1, column 45
            syntax = 'proto3'; message M { N a = 1; }                 | is not defined
            syntax = 'proto3'; message M { int32 a = 1; bool b = 1; } | has already been used
            syntax = 'proto3'; message M { int32 a = 19000; }         | M.a has a number that
            syntax = 'proto3'; message M { int32 a = 1; reserved 1; } | is reserved
            syntax = 'proto3'; message M { map<float, bool> a = 1; }  | is a map whose keys
            syntax = 'proto3'; enum E { A = 1; }                      | has to begin with the value 0
            syntax = 'proto3'; option (nobody) = 1;                   | nobody
            import '/etc/passwd';                                     | no reference has that name
            import 'google/protobuf/../../application.conf';          | no reference has that name
            edition = '2023';                                         | no editions
            message M { optional group G = 1 {} }                     | groups
            AAAA                                                      | nor a FileDescriptorProto
            """)
    void anInvalidSchemaIsRefusedWithItsCause(String text, String cause) {
        assertThatThrownBy(() -> register(text))
                .isInstanceOfSatisfying(
                        SchemaRefusal.class,
                        refusal -> assertThat(refusal.error()).isEqualTo(SchemaError.INVALID_SCHEMA))
                .hasMessageContaining(cause);
    }

    @Test
    void aSchemaBeyondALimitIsRefusedBeforeALibraryFails() {
        assertThat(ProtobufTexts.beyondLimits())
                .allSatisfy((limit, text) -> assertThatThrownBy(() -> register(text))
                        .isInstanceOfSatisfying(
                                SchemaRefusal.class,
                                refusal -> assertThat(refusal.error()).isEqualTo(SchemaError.TOO_LARGE))
                        .hasMessageContaining(limit));
    }

    @Test
    void aDamagedTextOrDescriptorIsAcceptedOrRefusedButCausesNoOtherFailure() {
        byte[] descriptor =
                Base64.getDecoder().decode(register(EVERYTHING).schema().descriptor());
        Random random = new Random(1);
        int refused = 0;
        for (int round = 0; round < 1000; round++) {
            byte[] damaged = descriptor.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(round % 4 == 0 ? 256 : 20);
            int at = random.nextInt(EVERYTHING.length() - 8);
            String sent = round % 5 == 1
                    ? EVERYTHING.substring(0, at) + EVERYTHING.substring(at + random.nextInt(8))
                    : Base64.getEncoder().encodeToString(damaged);
            try {
                Analysis.Result stored = register(sent);
                assertThat(register(stored.schema().text()).digests()).as(sent).isEqualTo(stored.digests());
            } catch (SchemaRefusal refusal) {
                refused++;
            }
        }
        assertThat(refused).isBetween(100, 990);
    }

    @Test
    void anExtensionKeepsItsEncoding() {
        String text = "syntax = 'proto2'; message R { extensions 10 to 15; } extend R { optional %s more = 10; }";
        Schema before = Schemas.of(SchemaType.PROTOBUF, text.formatted("int32"));

        assertThat(Schemas.whyCannotRead(Schemas.of(SchemaType.PROTOBUF, text.formatted("int64")), before))
                .isEmpty();
        assertThat(Schemas.whyCannotRead(Schemas.of(SchemaType.PROTOBUF, text.formatted("string")), before))
                .singleElement()
                .asString()
                .contains("the field 'more'");
    }

    @Test
    void theSchemasOfKafkaConnectsConverterNeedNoImportOfItsOptions() throws IOException {
        Analysis.Result result = register("syntax = 'proto3'; import 'confluent/type/variant.proto'; message Row {"
                + " int32 small = 1 [(confluent.field_meta) = { params: [{key: 'connect.type', value: 'int16'}], rules: [{name: 'positive', expr: 'this > 0'}] }];"
                + " confluent.type.Variant any = 2; }");

        assertThat(descriptorOf(result).getDependencyList()).contains("confluent/meta.proto");
        assertThat(register(result.schema().descriptor()).digests()).isEqualTo(result.digests());
    }

    @Test
    void whatProtocAcceptsIsAcceptedAndWhatItRefusesIsNot() throws IOException {
        Analysis.Result result = register(
                "syntax = 'proto2'; message R { optional double a = 1 [default = 1e+6]; /* note */ optional int32 b = 2; }");

        assertThat(descriptorOf(result).getMessageType(0).getFieldList()).hasSize(2);
        assertThat(Double.parseDouble(
                        descriptorOf(result).getMessageType(0).getField(0).getDefaultValue()))
                .isEqualTo(1e6);
        assertThatThrownBy(() -> register("syntax = 'proto3'; enum A { NONE = 0; } enum B { NONE = 0; }"))
                .hasMessageContaining("another enum in the same scope");
    }

    /** Wire gets such a file in pieces. */
    @Test
    void aFileWithManyMessagesIsOneFile() {
        String many = LargeSchemas.repeated(1200, "message M@ { M1200 last = 1; }", "\n");

        String printed = Schemas.analyse(Schemas.alone(Schemas.proto3(many + " option java_package = 'late';")))
                .schema()
                .descriptor();

        assertThat(ProtobufText.parse(Schemas.proto3(many).text()).getMessageTypeList())
                .hasSize(1200);
        assertThat(ProtobufText.parse(
                                many.replace("}", "} option (o) = {a: 1};").replace("{ M", "{ optional M"))
                        .getOptions()
                        .getUninterpretedOptionCount())
                .isEqualTo(1200);
        assertThat(new String(Base64.getDecoder().decode(printed), UTF_8)).contains("late", ".shop.M1200");
        assertThatThrownBy(() -> Schemas.analyse(Schemas.alone(Schemas.proto3(many + "\nmessage {"))))
                .hasMessageContaining("line 1201");
        assertThatThrownBy(() -> Schemas.analyse(Schemas.alone(Schemas.proto3(many + " message M1 {}"))))
                .hasMessageContaining("already defined");
        assertThatThrownBy(() -> Schemas.analyse(Schemas.alone(Schemas.proto3(many + " package other;"))))
                .hasMessageContaining("two packages");
    }
}
