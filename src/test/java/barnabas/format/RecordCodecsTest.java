package barnabas.format;

import static barnabas.format.Schemas.proto3;
import static barnabas.format.Schemas.withPrefix;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.schema.SchemaId;
import barnabas.schema.SchemaReference;
import barnabas.schema.SchemaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule R21: records become JSON, and JSON becomes records. */
class RecordCodecsTest {
    private final Schemas schemas = new Schemas();

    private final int avro = schemas.add(Schemas.of(SchemaType.AVRO, """
            {'type':'record','name':'Order','fields':[
              {'name':'id','type':'int'},
              {'name':'note','type':['null','string'],'default':null},
              {'name':'either','type':['int','long'],'default':1},
              {'name':'day','type':{'type':'int','logicalType':'date'},'default':0},
              {'name':'at','type':{'type':'long','logicalType':'timestamp-micros'},'default':-1},
              {'name':'price','type':{'type':'bytes','logicalType':'decimal','precision':4,'scale':2},'default':'\\u0001'},
              {'name':'lines','type':{'type':'array','items':['null',{'type':'record','name':'Line','fields':[
                {'name':'size','type':{'type':'enum','name':'Size','symbols':['S','L']}}]}]},'default':[]}]}
            """));

    private final int protobuf = schemas.add(
            proto3(
                    "import 'google/protobuf/any.proto'; import 'google/protobuf/timestamp.proto';"
                            + " message Order { int32 order_id = 1; repeated Line lines = 2; google.protobuf.Any more = 3;"
                            + " google.protobuf.Timestamp at = 4; Order next = 5; }"
                            + " message Line { map<string, bool> tags = 1; message Part { string name = 1; } int32 count = 2; }"));

    private final int json = schemas.add(Schemas.of(
                    SchemaType.JSON,
                    "{'type':'object','required':['id'],'additionalProperties':false,'properties':{'id':{'type':'number'},'home':{'$ref':'address.json'}}}")
            .withReferences(List.of(new SchemaReference("address.json", "4", 1))));

    RecordCodecsTest() {
        schemas.add(Schemas.of(SchemaType.JSON, "{'properties':{'zip':{'type':'string','pattern':'^(\\\\d+)+$'}}}"));
    }

    private String roundTrip(int id, String text) {
        return schemas.decode(schemas.encode(id, text)).json().replace('"', '\'');
    }

    @Test
    void avroGetsItsDefaultsAndReadableLogicalTypes() {
        String all =
                "{'id':7,'note':'ä','either':{'long':2},'day':'2026-01-31','at':'2026-01-31T12:00:00.000001Z','price':-12.50,'lines':[null,{'size':'L'}]}";

        assertThat(roundTrip(avro, all)).isEqualTo(all);
        assertThat(roundTrip(avro, "{'id':7,'note':{'string':'x'}}"))
                .isEqualTo(
                        "{'id':7,'note':'x','either':{'int':1},'day':'1970-01-01','at':'1969-12-31T23:59:59.999999Z','price':0.01,'lines':[]}");
    }

    @Test
    void protobufKeepsTheNamesOfItsSchemaAndOpensAnAny() {
        String all =
                "{'order_id':7,'more':{'@type':'type.googleapis.com/shop.Line.Part','name':'a<b'},'at':'2026-01-31T12:00:00Z'}";

        assertThat(roundTrip(protobuf, all)).isEqualTo(all);
        assertThat(schemas.encode(protobuf, "{'orderId':7}")).containsExactly(0, 0, 0, 0, 2, 0, 8, 7);
    }

    @Test
    void aNestedMessageIsNamedByItsPositionBehindTheEntryOfAMap() {
        byte[] part = schemas.encoder(protobuf, "Line.Part").encode("{\"name\":\"a\"}".getBytes(UTF_8));

        assertThat(part).startsWith(0, 0, 0, 0, 2, 4, 2, 2);
        assertThat(schemas.decode(new byte[] {0, 0, 0, 0, 2, 4, 2, 0, 10, 1, 'j'})
                        .json())
                .as("with the position that JavaScript writes")
                .isEqualTo("{\"name\":\"j\"}");
        assertThat(schemas.decode(part).json()).isEqualTo("{\"name\":\"a\"}");
        assertThatThrownBy(() -> schemas.encoder(protobuf, "Bill").encode("{}".getBytes(UTF_8)))
                .hasMessageContaining("no message 'Bill', only [shop.Order");
    }

    @Test
    void jsonKeepsItsNumbersAndLosesItsLineBreaks() {
        assertThat(roundTrip(json, "{'id': 1.10,\n'home': {'zip':'123'}}"))
                .isEqualTo("{'id':1.10,'home':{'zip':'123'}}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            1 | {}                                      | the field 'id' is missing, and has no default
            1 | {'id':3000000000}                       | the field 'id' has to be of the type int, but is 3000000000
            1 | {'id':1,'colour':1}                     | the field 'colour' is not in the schema
            1 | {'id':1,'lines':[null,{'size':'XL'}]}   | the field 'lines[1].size' has to be one of [S, L]
            1 | {'id':1,'price':1.234}                  | the field 'price' has to be a number of 4 digits at most, with 2
            1 | {'id':1,'price':1e999}                  | the field 'price' has to be a number
            3 | {'id':1e99999999}                       | an exponent beyond 1000
            1 | {'id':1,'note':'\\ud800'}               | half of a Unicode surrogate pair
            2 | {'at':'2026-02-31T00:00:00Z'}           | the field 'at'
            2 | {'lines':[{'count':[1]}]}               | the field 'lines[0].count' cannot have an array
            1 | {'id':1,'day':'yesterday'}              | the field 'day' has to be a date such as
            1 | {'id':1,'id':2}                         | Duplicate field 'id'
            1 | {'id':                                  | it is not JSON
            1 | " "                                     | it is empty
            2 | {'lines':[{},{'count':'many'}]}         | the field 'lines[1].count' has to be a number
            2 | {'lines':[{},{},{'count':1.5},{}]}      | the field 'lines[2].count' does not fit
            2 | {'lines':[{'count':'1e999999999'}]}     | the field 'lines[0].count' has to be a number
            2 | {'next':{'colour':1}}                   | the field 'next.colour' is not in the schema
            2 | {'at':'noon'}                           | the field 'at' is no time that exists
            2 | []                                      | the record does not fit
            3 | {}                                      | required property 'id' not found
            3 | {'id':1,'colour':1}                     | 'colour'
            3 | {'id':1,'home':{'zip':'11111111111111111111111111111111111111111111x'}} | the field 'home.zip' does not fit
            """)
    void jsonThatDoesNotFitIsRefusedWithItsField(int id, String text, String cause) {
        assertThatThrownBy(() -> schemas.encode(id, text))
                .isInstanceOf(UnfitRecordException.class)
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'$ref':'file:///etc/passwd'}              | none of its references
            {'$ref':'classpath:application.conf'}      | none of its references
            {'$schema':'http://127.0.0.1:1/meta','type':'object'} | does not fit
            {'$ref':'#'}                               | too many steps
            {'anyOf':[{'items':{'$ref':'#'},'maxItems':0},{'items':{'$ref':'#'},'minItems':2}]} | too many steps
            """)
    void aJsonSchemaCanNeitherFetchNorKeepTheCheckBusy(String schema, String cause) {
        int id = schemas.add(Schemas.of(SchemaType.JSON, schema));

        assertThatThrownBy(() -> schemas.encode(id, "[".repeat(60) + "]".repeat(60)))
                .isInstanceOf(UnfitRecordException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void aHeaderCanNameTheSchemaByItsGuid() {
        UUID guid = schemas.byId(new SchemaId.Numeric(protobuf)).guid();
        ConsumerRecord<byte[], byte[]> record = Schemas.record(new byte[] {16, 3});
        record.headers()
                .add(
                        RecordDecoder.VALUE_HEADER,
                        ByteBuffer.allocate(19)
                                .put((byte) 1)
                                .putLong(guid.getMostSignificantBits())
                                .putLong(guid.getLeastSignificantBits())
                                .put(new byte[] {2, 2})
                                .array());

        assertThat(schemas.decoder().decode(record).value())
                .isEqualTo(new DecodedRecord.Part(new SchemaId.Guid(guid), "{\"count\":3}", null));
    }

    @Test
    void textAndSmallNumbersNameNoSchema() {
        assertThat(schemas.decode("hello".getBytes(UTF_8))).isNull();
        assertThat(schemas.decode(ByteBuffer.allocate(8).putLong(7).array())).isNull();
        assertThat(schemas.decode(new byte[0])).isNull();
        assertThat(schemas.reads()).isZero();
    }

    @Test
    void aMissingSchemaIsAskedForAgainOnlyAfterAWhile() {
        AtomicLong nanos = new AtomicLong();
        RecordDecoder decoder = new RecordDecoder(schemas, RecordDecoder.Limits.DEFAULT, nanos::get);
        ConsumerRecord<byte[], byte[]> record = Schemas.record(withPrefix(5, new byte[] {2}));
        assertThat(decoder.decode(record).value().failure()).isEqualTo("The schema 5 cannot be read. There is none.");
        schemas.add(Schemas.of(SchemaType.AVRO, "'int'"));

        assertThat(decoder.decode(record).value().json()).isNull();
        nanos.addAndGet(Duration.ofSeconds(11).toNanos());
        assertThat(decoder.decode(record).value().json()).isEqualTo("1");
    }

    @Test
    void aDecoderKeepsOnlyAsManySchemasAsItsLimitAllows() {
        RecordDecoder decoder = new RecordDecoder(schemas, new RecordDecoder.Limits(700, 1000), () -> 0);
        for (int id : List.of(avro, avro, protobuf, avro)) {
            decoder.decode(Schemas.record(withPrefix(id, new byte[1])));
        }

        assertThat(schemas.reads()).isEqualTo(3);
    }

    @Test
    void hostileRecordsEndAtALimit() {
        byte[] huge = {-2, -1, -1, -1, -1, -1, -1, -1, 1};
        byte[] endless = new byte[100_000];
        Arrays.fill(endless, (byte) 2);

        assertThat(avroFailure("{'type':'array','items':'null'}", huge)).contains("more than 4194304 characters");
        assertThat(avroFailure("{'type':'record','name':'R','fields':[{'name':'b','type':'bytes'}]}", huge))
                .contains("it ends too early");
        assertThat(avroFailure("{'type':'fixed','name':'F','size':2000000000}", huge))
                .contains("it ends too early");
        assertThat(avroFailure("{'type':'record','name':'R','fields':[{'name':'r','type':['null','R']}]}", endless))
                .contains("nesting depth");
        assertThat(avroFailure("{'type':'record','name':'R','fields':[{'name':'r','type':'R'}]}", huge))
                .contains("nesting depth");
        assertThat(avroFailure("'int'", endless)).contains("99999 bytes are left");
        assertThat(schemas.decode(withPrefix(json, "[".repeat(5000).getBytes(UTF_8)))
                        .failure())
                .contains("nesting depth");
        assertThat(protobufFailure(ByteString.copyFromUtf8("\u0012\0".repeat(400_000))))
                .contains("too many fields");
    }

    @Test
    void anAnyWithinAnAnyEndsAtTheDepth() {
        Any any = Any.getDefaultInstance();
        for (int level = 0; level < 500; level++) {
            any = Any.pack(any);
        }
        UnknownFieldSet order = UnknownFieldSet.newBuilder()
                .addField(
                        3,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(any.toByteString())
                                .build())
                .build();

        assertThat(protobufFailure(order.toByteString())).contains("nested more than 100 deep");
    }

    @Test
    void anAnyWhoseTypeAndValueComeApartIsMeasuredToo() throws IOException {
        Any any = Any.getDefaultInstance();
        for (int level = 0; level < 500; level++) {
            any = Any.pack(any);
        }
        ByteString.Output order = ByteString.newOutput();
        CodedOutputStream fields = CodedOutputStream.newInstance(order);
        fields.writeMessage(3, any.toBuilder().clearValue().build());
        fields.writeMessage(3, any.toBuilder().clearTypeUrl().build());
        fields.flush();

        assertThat(protobufFailure(order.toByteString())).contains("nested more than 100 deep");
    }

    @Test
    void aNumberTakesTheBranchOfAUnionThatKeepsItExact() {
        int id = schemas.add(
                Schemas.of(SchemaType.AVRO, "['null',{'type':'int','logicalType':'date'},'float','double','long']"));

        assertThat(roundTrip(id, "16777217")).isEqualTo("{'long':16777217}");
        assertThat(roundTrip(id, "0.1")).isEqualTo("{'double':0.1}");
    }

    @Test
    void countsThatFollowEachOtherInAPatternDoNotMultiply() {
        int id = schemas.add(Schemas.of(
                SchemaType.JSON, "{'pattern':'^([0-9a-f]{8}-([0-9a-f]{4}-){3}[0-9a-f]{12})\\\\x{10000}?$'}"));
        String uuid = "'" + new UUID(1, 2) + "'";

        assertThat(roundTrip(id, uuid)).isEqualTo(uuid);
    }

    private String avroFailure(String schema, byte[] payload) {
        return schemas.decode(withPrefix(schemas.add(Schemas.of(SchemaType.AVRO, schema)), payload))
                .failure();
    }

    private String protobufFailure(ByteString payload) {
        return schemas.decode(withPrefix(
                        protobuf,
                        ByteString.copyFrom(new byte[1]).concat(payload).toByteArray()))
                .failure();
    }

    @Test
    void aDamagedRecordBecomesJsonOrAReason() throws IOException {
        List<byte[]> whole = List.of(
                schemas.encode(avro, "{'id':7,'note':'text','lines':[{'size':'S'},null]}"),
                schemas.encode(
                        protobuf,
                        "{'lines':[{'tags':{'a':true}}],'more':{'@type':'x/shop.Line'},'at':'2026-01-31T12:00:00Z'}"),
                schemas.encode(json, "{'id':7,'home':{'zip':'1'}}"));
        RecordDecoder decoder = schemas.decoder();
        Random random = new Random(1);
        int failures = 0;
        for (int round = 0; round < 9000; round++) {
            byte[] damaged = Arrays.copyOf(
                    whole.get(round % 3), whole.get(round % 3).length + (round % 7 == 0 ? random.nextInt(9) - 4 : 0));
            damaged[5 + random.nextInt(damaged.length - 5)] = (byte) random.nextInt();
            DecodedRecord.Part part = decoder.decode(Schemas.record(damaged)).value();
            if (part.json() == null) {
                assertThat(part.failure())
                        .startsWith("It cannot be decoded with the schema")
                        .doesNotContain("Exception");
                failures++;
            } else {
                assertThat(new ObjectMapper().readTree(part.json()).isObject()).isTrue();
            }
        }
        assertThat(failures).isBetween(1000, 8500);
    }

    @Test
    void avroBytesAtTheTopHaveNoLength() {
        int bytes = schemas.add(Schemas.of(SchemaType.AVRO, "'bytes'"));

        assertThat(schemas.encode(bytes, "'hello'")).isEqualTo(Schemas.withPrefix(bytes, "hello".getBytes(UTF_8)));
        assertThat(roundTrip(bytes, "'hello'")).isEqualTo("'hello'");
        assertThat(roundTrip(bytes, "''")).isEqualTo("''");
    }

    @Test
    void anAvroStringThatIsNotUtf8IsNamed() {
        int named = schemas.add(
                Schemas.of(SchemaType.AVRO, "{'type':'record','name':'R','fields':[{'name':'city','type':'string'}]}"));

        assertThat(schemas.decode(Schemas.withPrefix(named, new byte[] {2, (byte) 0xe4}))
                        .toString())
                .contains("the field 'city' has a string that is not UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "'$id':'https://example.org/shop/order.json',"})
    void referencesWhoseNamesEndAlikeResolveToTheirOwnSchemas(String id) {
        int number = schemas.add(Schemas.of(SchemaType.JSON, "{'type':'integer'}"));
        int text = schemas.add(Schemas.of(SchemaType.JSON, "{'type':'string'}"));
        int flag = schemas.add(Schemas.of(SchemaType.JSON, "{'type':'boolean'}"));
        int order = schemas.add(Schemas.of(
                        SchemaType.JSON,
                        "{" + id
                                + "'properties':{'old':{'$ref':'id.json'},'new':{'$ref':'v2/id.json'},'up':{'$ref':'../common/id.json'}}}")
                .withReferences(List.of(
                        new SchemaReference("id.json", String.valueOf(number), 1),
                        new SchemaReference("v2/id.json", String.valueOf(text), 1),
                        new SchemaReference("../common/id.json", String.valueOf(flag), 1))));

        assertThat(roundTrip(order, "{'old':1,'new':'a','up':true}")).isEqualTo("{'old':1,'new':'a','up':true}");
        assertThatThrownBy(() -> schemas.encode(order, "{'new':1}")).hasMessageContaining("'new' does not fit");
        assertThatThrownBy(() -> schemas.encode(order, "{'up':1}")).hasMessageContaining("'up' does not fit");
    }

    @Test
    void thePatternsOfASchemaHaveALimitTogetherInWhichEqualOnesCountOnce() {
        String different = IntStream.range(0, 300)
                .mapToObj(each -> "{'pattern':'" + each + ".{0,1000}".repeat(9) + "'}")
                .collect(Collectors.joining(",", "{'allOf':[", "]}"));
        String equal = IntStream.range(0, 1500)
                .mapToObj(each -> "'p" + each + "':{'pattern':'^.{1,1000}$'}")
                .collect(Collectors.joining(",", "{'properties':{", "}}"));
        int imported = schemas.add(Schemas.of(SchemaType.JSON, different));

        assertThatThrownBy(() -> Schemas.analyse(Schemas.alone(Schemas.of(SchemaType.JSON, different))))
                .hasMessageContaining("more than 50000 characters together");
        assertThatThrownBy(() -> schemas.encode(imported, "'a'"))
                .hasMessageContaining("more than 50000 characters together");
        assertThat(Schemas.analyse(Schemas.alone(Schemas.of(SchemaType.JSON, equal)))
                        .incompatibilities())
                .isEmpty();
        assertThat(roundTrip(schemas.add(Schemas.of(SchemaType.JSON, equal)), "{'p7':'a'}"))
                .isEqualTo("{'p7':'a'}");
    }

    private static final String EVENTS = "[{'type':'record','name':'Opened','fields':[{'name':'id','type':'int'}]},"
            + "{'type':'record','name':'Closed','fields':[{'name':'id','type':'int'},{'name':'why','type':'string','default':''}]}]";

    @Test
    void avroKeepsAValueOrRefusesIt() {
        int events = schemas.add(Schemas.of(SchemaType.AVRO, EVENTS));
        int values = schemas.add(
                Schemas.of(
                        SchemaType.AVRO,
                        "{'type':'record','name':'R','fields':[{'name':'any','type':['double','string']},"
                                + "{'name':'ratio','type':'double','default':'NaN'},{'name':'id','type':['null',{'type':'string','logicalType':'uuid'}],'default':null}]}"));

        assertThatThrownBy(() -> schemas.encode(events, "{'id':1}"))
                .hasMessageContaining("fits both Opened and Closed");
        int nested = schemas.add(
                Schemas.of(
                        SchemaType.AVRO,
                        "[{'type':'record','name':'A','fields':[{'name':'x','type':" + EVENTS + "}]},"
                                + "{'type':'record','name':'B','fields':[{'name':'x','type':{'type':'map','values':'int'}}]}]"));
        assertThatThrownBy(() -> schemas.encode(nested, "{'x':{'id':1}}")).hasMessageContaining("'x' fits both");
        assertThat(roundTrip(events, "{'id':1,'why':'x'}")).isEqualTo("{'Closed':{'id':1,'why':'x'}}");
        assertThat(roundTrip(events, "{'Opened':{'id':1}}")).isEqualTo("{'Opened':{'id':1}}");
        assertThat(roundTrip(values, "{'any':'NaN'}")).isEqualTo("{'any':{'string':'NaN'},'ratio':'NaN','id':null}");
        assertThat(roundTrip(values, "{'any':-0.0,'ratio':1}")).startsWith("{'any':{'double':-0.0}");
        assertThatThrownBy(() -> schemas.encode(values, "{'any':1,'id':'no-uuid'}"))
                .hasMessageContaining("'id' has to be of the type uuid");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'name':5}                                                               | 'name' has to be a string
            {'nick':true}                                                            | 'nick' has to be a string
            {'ratio':1e-400}                                                         | 'ratio' is too large or too small
            {'took':'1.0000000001s'}                                                 | 'took' has to be a duration
            {'more':{'@type':'x/shop.R','at':'2026-02-30T00:00:00Z'}}                | 'more.at' is no time that exists
            {'more':{'@type':'x/google.protobuf.Timestamp','value':'2026-02-30T00:00:00Z'}} | 'more' is no time that exists
            """)
    void protobufRefusesWhatItsParserWouldChange(String record, String fault) {
        int id = schemas.add(
                proto3(
                        "import 'google/protobuf/any.proto'; import 'google/protobuf/timestamp.proto'; import 'google/protobuf/wrappers.proto';"
                                + " import 'google/protobuf/duration.proto';"
                                + " message R { string name = 1; google.protobuf.StringValue nick = 2; double ratio = 3; google.protobuf.Any more = 4; google.protobuf.Timestamp at = 5; google.protobuf.Duration took = 6; }"));

        assertThatThrownBy(() -> schemas.encode(id, record)).hasMessageContaining(fault);
    }

    @Test
    void aProtobufRecordWhoseJsonWouldLackAValueIsNotDecoded() {
        int id = schemas.add(
                Schemas.of(
                        SchemaType.PROTOBUF,
                        "syntax = 'proto2'; enum Size { S = 1; }"
                                + " message R { optional Size size = 1; optional R next = 2; extensions 10 to 15; } extend R { optional int32 more = 10; }"));

        assertThat(schemas.decode(withPrefix(id, new byte[] {0, 8, 7})).failure())
                .contains("'size' has a value that its type does not have");
        assertThat(schemas.decode(withPrefix(id, new byte[] {0, 80, 7})).failure())
                .contains("number 10, which is an extension");
        assertThat(schemas.decode(withPrefix(id, new byte[] {0, 18, 2, 24, 7})).failure())
                .contains("'next' has a field with the number 3, which is not in the schema");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'$schema':'http://json-schema.org/schema#','const':1}                                   | 1          | 2
            {'$id':'order.json','items':{'$ref':'#/definitions/a'},'definitions':{'a':{'const':1}}}  | [1]        | [2]
            {'id':'order','minimum':1,'exclusiveMinimum':true}                                       | 2          | 1
            {'pattern':'^[\\\\u0041-\\\\u0043]\\\\uD83D\\\\uDE00$'}                                        | 'B😀'      | 'D😀'
            {'pattern':'^\\\\p{Letter}\\\\p{Script=Greek}$'}                                             | 'äπ'       | 'aa'
            {'pattern':'^(ab){2,2048}$'}                                                             | 'abab'     | 'ab'
            {'uniqueItems':true}                                                                     | [1,1.5]    | [1,1.0]
            {'const':{'a':1.0}}                                                                      | {'a':1.0}  | {'a':2}
            {'type':'integer'}                                                                       | 1E+1000    | 1.5
            {'pattern':'^a{1,2000}?$'}                                                               | 'a'        | ''
            """)
    void aJsonSchemaAsPeopleWriteItChecksRecords(String schema, String fitting, String unfit) {
        int id = schemas.add(Schemas.of(SchemaType.JSON, schema));

        assertThat(roundTrip(id, fitting)).isEqualTo(fitting);
        assertThatThrownBy(() -> schemas.encode(id, unfit)).hasMessageContaining("does not fit");
    }

    @Test
    void aCountAboveAThousandKeepsItsBounds() {
        int id = schemas.add(Schemas.of(SchemaType.JSON, "{'pattern':'^[a-z]{1500,2048}$'}"));

        assertThat(List.of(1500, 2048))
                .allSatisfy(length -> assertThat(roundTrip(id, "'" + "a".repeat(length) + "'"))
                        .hasSize(length + 2));
        assertThat(List.of(1499, 2049))
                .allSatisfy(length -> assertThatThrownBy(() -> schemas.encode(id, "'" + "a".repeat(length) + "'"))
                        .hasMessageContaining("does not fit"));
    }

    @Test
    void patternsThatAreSmallOnlyAsTextAreRefused() {
        int counts = schemas.add(Schemas.of(SchemaType.JSON, "{'pattern':'{999999999}{999999999}'}"));
        int letters = schemas.add(Schemas.of(
                SchemaType.JSON,
                IntStream.range(0, 120)
                        .mapToObj(each -> "{'pattern':'" + "\\\\p{L}".repeat(390) + each + "'}")
                        .collect(Collectors.joining(",", "{'allOf':[", "]}"))));

        assertThatThrownBy(() -> schemas.encode(counts, "'a'")).hasMessageContaining("too large");
        assertThatThrownBy(() -> schemas.encode(letters, "'a'"))
                .hasMessageContaining("more than 50000 characters together");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-0", "-0.0", "-0e3"})
    void aNegativeZeroKeepsItsSignInEachFormat(String zero) {
        assertThat(roundTrip(schemas.add(Schemas.of(SchemaType.AVRO, "'float'")), zero))
                .isEqualTo("-0.0");
        assertThat(roundTrip(schemas.add(Schemas.of(SchemaType.JSON, "{'type':'number'}")), zero))
                .isEqualTo(zero);
        assertThat(roundTrip(
                        schemas.add(proto3("message R { double a = 1; float b = 2; }")),
                        "{'a':" + zero + ",'b':'" + zero + "'}"))
                .isEqualTo("{'a':-0.0,'b':-0.0}");
    }

    @Test
    void aNumberThatWouldBecomeZeroIsRefused() {
        int id = schemas.add(Schemas.of(SchemaType.AVRO, "{'type':'map','values':'float'}"));

        assertThatThrownBy(() -> schemas.encode(id, "{'a':1e-60}"))
                .hasMessageContaining("'a' has to be of the type float");
    }

    @Test
    void bytesThatALibraryWouldReplaceAreNotDecoded() {
        int proto2 = schemas.add(Schemas.of(SchemaType.PROTOBUF, "message R { optional string name = 1; }"));
        int json = schemas.add(Schemas.of(SchemaType.JSON, "{}"));
        int flags = schemas.add(Schemas.of(SchemaType.AVRO, "{'type':'map','values':'boolean'}"));

        assertThat(schemas.decode(withPrefix(proto2, new byte[] {0, 10, 1, -4})).failure())
                .contains("'R.name' has a string that is not UTF-8");
        assertThat(schemas.decode(withPrefix(json, new byte[] {'"', -4, '"'})).failure())
                .contains("it is not UTF-8");
        assertThat(schemas.decode(withPrefix(json, "{\"a\":[1,\"\\ud800\"]}".getBytes(UTF_8)))
                        .failure())
                .contains("'a[1]' has half of a Unicode surrogate pair");
        assertThat(schemas.decode(withPrefix(flags, new byte[] {2, 2, 'a', 2, 0}))
                        .failure())
                .contains("'a' has a boolean that is neither 0 nor 1");
    }

    @Test
    void aReferencedDocumentOfDraft4ComparesNumbersByTheirExactValues() {
        String draft = "'$schema':'http://json-schema.org/draft-04/schema#',";
        int listed = schemas.add(
                Schemas.of(SchemaType.JSON, "{" + draft + "'enum':[{'a':1.0},{'a':0.30000000000000000001}]}"));
        int id = schemas.add(Schemas.of(SchemaType.JSON, "{" + draft + "'uniqueItems':true,'items':{'$ref':'a.json'}}")
                .withReferences(List.of(new SchemaReference("a.json", String.valueOf(listed), 1))));

        assertThat(roundTrip(id, "[{'a':1},{'a':0.30000000000000000001}]"))
                .isEqualTo("[{'a':1},{'a':0.30000000000000000001}]");
        assertThatThrownBy(() -> schemas.encode(id, "[{'a':0.3}]")).hasMessageContaining("enumeration");
        assertThatThrownBy(() -> schemas.encode(id, "[{'a':1},{'a':1.0}]")).hasMessageContaining("unique");
    }

    @Test
    void matchingEndsInTimeAlsoWhereAFailedMatchWouldFit() {
        int slow = schemas.add(Schemas.of(SchemaType.JSON, "{'not':{'pattern':'" + ".{0,1000}".repeat(9) + "b'}}"));
        int usual = schemas.add(Schemas.of(SchemaType.JSON, "{'items':{'pattern':'^.{0,1000}$'}}"));
        String texts = "[" + LargeSchemas.repeated(100, "'" + "a".repeat(1000) + "'", ",") + "]";

        assertThatThrownBy(() -> schemas.encode(slow, "'" + "a".repeat(50_000) + "'"))
                .hasMessageContaining("takes too long");
        assertThat(schemas.encode(usual, texts)).hasSize(5 + texts.length());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'by_id':{'1':'a','01':'b'}} | 'by_id.01' needs a plain integer as its key
            {'by_id':{},'byId':{'1':'a'}} | 'byId' is given twice
            """)
    void protobufRefusesTwoValuesForOnePlace(String record, String fault) {
        int id = schemas.add(proto3("message R { map<int32, string> by_id = 1; }"));

        assertThatThrownBy(() -> schemas.encode(id, record)).hasMessageContaining(fault);
    }

    @Test
    void aStructCountsTowardsTheLimitOfFields() {
        int id = schemas.add(
                proto3("import 'google/protobuf/struct.proto'; message R { google.protobuf.Value any = 1; }"));

        assertThatThrownBy(() -> schemas.encode(id, "{'any':[" + "1,".repeat(100_000) + "1]}"))
                .hasMessageContaining("too many fields");
    }
}
