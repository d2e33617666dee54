package barnabas.format;

import static barnabas.format.AvroTexts.field;
import static barnabas.format.AvroTexts.optional;
import static barnabas.format.AvroTexts.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.schema.Analysis;
import barnabas.schema.Compatibility;
import barnabas.schema.Digests;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaRefusal;
import barnabas.schema.SchemaType;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SchemaAnalyserTest {
    private static final String ORDER = record("shop.Order", field("id", "long"));

    private static Analysis.Resolved resolved(String text, String... dependencies) {
        return new Analysis.Resolved(
                schema(text),
                Stream.of(dependencies)
                        .map(each -> new Analysis.Dependency("any", schema(each)))
                        .toList());
    }

    private static Schema schema(String text) {
        return new Schema(SchemaType.AVRO, text, List.of(), null);
    }

    private static Analysis.Result asNew(String text, String... dependencies) {
        Analysis.Comparison first = new Analysis.Comparison(Compatibility.BACKWARD, List.of(), Set.of());
        return SchemaAnalyser.analyse(new Analysis(resolved(text, dependencies), Analysis.Form.CANONICAL, first));
    }

    private static List<String> compare(Compatibility level, String earlier, String later) {
        Analysis.Comparison comparison =
                new Analysis.Comparison(level, List.of(new Analysis.Earlier(3, resolved(earlier))), Set.of());
        return SchemaAnalyser.analyse(new Analysis(resolved(later), Analysis.Form.CANONICAL, comparison))
                .incompatibilities();
    }

    private static void assertRefused(String text, SchemaError error, String cause) {
        assertThatThrownBy(() -> asNew(text))
                .isInstanceOfSatisfying(
                        SchemaRefusal.class,
                        refusal -> assertThat(refusal.error()).isEqualTo(error))
                .hasMessageContaining(cause);
    }

    @Test
    void aPrimitiveTypeBecomesItsName() {
        assertThat(asNew(" /* a comment */ {\"type\": \"string\"}\n").schema().text())
                .isEqualTo("\"string\"");
    }

    @Test
    void aTypeThatIsDefinedTwiceIsPrintedOnce() {
        String address = record("Address", field("city", "string"));

        String text = asNew(record("Person", field("home", address), field("work", address)))
                .schema()
                .text();

        assertThat(text).isEqualTo(record("Person", field("home", address), field("work", "Address")));
    }

    @Test
    void referencedTypesStayNames() {
        String person = record("Person", field("order", "shop.Order"), optional("next", "Person"));

        assertThat(asNew(person, ORDER).schema().text()).isEqualTo(person);
        assertRefused(person, SchemaError.INVALID_SCHEMA, "shop.Order");
    }

    @Test
    void docsDefaultsAndLogicalTypesMakeAnotherSchema() {
        List<String> texts = List.of(
                record("R", field("at", "long")),
                record("R", field("at", "long", "0")),
                record("R", field("at", "{\"type\":\"long\",\"logicalType\":\"timestamp-millis\"}")),
                record("R", "{\"name\":\"at\",\"type\":\"long\",\"doc\":\"when\"}"));

        assertThat(texts.stream().map(text -> asNew(text).digests().normal())).doesNotHaveDuplicates();
    }

    @Test
    void theNormalFormSortsPropertiesAndNeverFields() {
        Digests one = asNew("{\"type\":\"int\",\"b\":1,\"a\":2}").digests();
        Digests other = asNew("{\"a\":2,\"b\":1,\"type\":\"int\"}").digests();

        assertThat(one.canonical()).isNotEqualTo(other.canonical());
        assertThat(one.normal()).isEqualTo(other.normal());
        assertThat(asNew(record("R", field("b", "int"), field("a", "int")))
                        .digests()
                        .normal())
                .isNotEqualTo(asNew(record("R", field("a", "int"), field("b", "int")))
                        .digests()
                        .normal());
    }

    @Test
    void aNewOptionalFieldNeedsItsDefault() {
        String withoutDefault = record("shop.Order", field("id", "long"), field("count", "[\"null\",\"int\"]"));

        assertThat(compare(Compatibility.BACKWARD, ORDER, withoutDefault))
                .containsExactly(
                        "The new schema cannot read records of version 3: the field 'count' of shop.Order is not in"
                                + " those records, and has no default.");
        assertThat(compare(
                        Compatibility.FULL, ORDER, record("shop.Order", field("id", "long"), optional("count", "int"))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"NONE, 0, 0", "BACKWARD, 0, 1", "FORWARD, 1, 0", "FULL, 1, 1", "FULL_TRANSITIVE, 1, 1"})
    void theLevelDecidesWhoHasToReadWhom(Compatibility level, int whenWidened, int whenNarrowed) {
        String narrow = record("shop.Order", field("id", "int"));

        assertThat(compare(level, narrow, ORDER)).hasSize(whenWidened);
        assertThat(compare(level, ORDER, narrow))
                .hasSize(whenNarrowed)
                .allMatch(cause -> cause.contains("the field 'id' of shop.Order has the type int"));
    }

    @Test
    void aCauseWithinAnOptionalRecordIsNamed() {
        IntFunction<String> person = size -> record(
                "Person",
                optional(
                        "home",
                        record(
                                "Address",
                                field("zip", "{\"type\":\"fixed\",\"name\":\"Zip\",\"size\":" + size + "}"))));

        assertThat(compare(Compatibility.BACKWARD, person.apply(5), person.apply(6)))
                .singleElement()
                .asString()
                .endsWith("the field 'zip' of Address has 6 bytes, and those records have 5.");
    }

    @Test
    void aMissingSymbolAndAMissingBranchAreNamed() {
        Function<String, String> paint = symbols ->
                record("Paint", field("colour", "{\"type\":\"enum\",\"name\":\"Colour\",\"symbols\":" + symbols + "}"));

        assertThat(compare(Compatibility.BACKWARD, paint.apply("[\"RED\",\"BLUE\"]"), paint.apply("[\"RED\"]")))
                .singleElement()
                .asString()
                .contains("the field 'colour' of Paint", "[BLUE]");
        assertThat(compare(
                        Compatibility.BACKWARD,
                        record("R", optional("v", "string")),
                        record("R", optional("v", "int"))))
                .singleElement()
                .asString()
                .endsWith("the field 'v' of R has the type [null, int], and those records have string.");
    }

    @Test
    void anInvalidSchemaIsRefusedWithItsCause() {
        assertRefused("", SchemaError.INVALID_SCHEMA, "empty");
        assertRefused("{\"type\":\n", SchemaError.INVALID_SCHEMA, "line 2");
        assertRefused(record("my-record"), SchemaError.INVALID_SCHEMA, "my-record");
        assertRefused(record("R", field("my-field", "int")), SchemaError.INVALID_SCHEMA, "my-field");
        assertRefused(
                record("R", field("count", "int", "\"none\"")), SchemaError.INVALID_SCHEMA, "the field 'count' of R");
        assertRefused("{\"type\":\"int\",\"doc2\":\"\\ud800\"}", SchemaError.INVALID_SCHEMA, "surrogate");
    }

    @Test
    void anImportKeepsItsTextAndAnyNamesAndDefaults() {
        String text = " " + record("my-record", field("count", "int", "\"none\""));

        assertThat(SchemaAnalyser.analyse(new Analysis(resolved(text), Analysis.Form.AS_SENT, null))
                        .schema()
                        .text())
                .isEqualTo(text);
    }

    static Stream<String> namesOfSchemasBeyondLimits() {
        return AvroTexts.beyondLimits().keySet().stream().sorted();
    }

    @ParameterizedTest
    @MethodSource("namesOfSchemasBeyondLimits")
    @Timeout(20)
    void aSchemaBeyondALimitIsRefused(String name) {
        assertRefused(AvroTexts.beyondLimits().get(name), SchemaError.TOO_LARGE, "");
    }

    @Test
    void aTransitiveCheckOfHeavyVersionsEnds() {
        Analysis.Resolved heavy = resolved(AvroTexts.doubling(15, "int"));
        List<Analysis.Earlier> versions = Collections.nCopies(10_000, new Analysis.Earlier(1, heavy));
        Analysis.Comparison all = new Analysis.Comparison(Compatibility.BACKWARD_TRANSITIVE, versions, Set.of());

        assertThatThrownBy(() -> SchemaAnalyser.analyse(new Analysis(heavy, Analysis.Form.CANONICAL, all)))
                .hasMessageContaining("not transitive");
    }

    @Test
    void largeSchemasThatPeopleHaveAreWithinTheLimits() {
        String wide = record("Wide", AvroTexts.fields(5000, at -> optional("column" + at, "string")));
        String events = "["
                + AvroTexts.fields(
                        30, event -> record("Event" + event, AvroTexts.fields(30, at -> optional("f" + at, "long"))))
                + "]";

        assertThat(compare(Compatibility.FULL, wide, wide)).isEmpty();
        assertThat(compare(Compatibility.FULL, events, events)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'type':'bytes','logicalType':'decimal','precision':9,'scale':4}    | {'type':'bytes','logicalType':'decimal','precision':7,'scale':2} | false
            {'type':'bytes','logicalType':'decimal','precision':6,'scale':2}    | {'type':'bytes','logicalType':'decimal','precision':7,'scale':2} | true
            {'type':'bytes','logicalType':'decimal','precision':9,'scale':2}    | {'type':'bytes','logicalType':'decimal','precision':7,'scale':2} | true
            ['null',{'type':'long','logicalType':'timestamp-micros'}]           | {'type':'long','logicalType':'timestamp-millis'}                 | false
            ['null',{'type':'long','logicalType':'time-micros'}]                | ['null',{'type':'int','logicalType':'time-millis'}]              | false
            {'type':'map','values':{'type':'long','logicalType':'time-micros'}} | {'type':'map','values':{'type':'int','logicalType':'date'}}      | false
            {'type':'long','logicalType':'timestamp-millis'}                    | 'long'                                                           | true
            """)
    void aLogicalTypeMayChangeOnlyIfValuesStay(String reader, String writer, boolean isCompatible) {
        List<String> causes = Schemas.whyCannotRead(
                Schemas.of(
                        SchemaType.AVRO,
                        "{'type':'record','name':'R','fields':[{'name':'now','aliases':['then'],'type':" + reader
                                + "}]}"),
                Schemas.of(
                        SchemaType.AVRO,
                        "{'type':'record','name':'R','fields':[{'name':'then','type':" + writer + "}]}"));

        assertThat(causes)
                .hasSize(isCompatible ? 0 : 1)
                .allMatch(cause -> cause.contains("the field 'now' of R has the logical type"));
    }
}
