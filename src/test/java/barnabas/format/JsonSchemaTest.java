package barnabas.format;

import static barnabas.format.Schemas.analyse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.schema.Analysis;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaRefusal;
import barnabas.schema.SchemaType;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The schemas of this test have single quotes in place of double ones. */
class JsonSchemaTest {
    private static Schema schema(String text) {
        return Schemas.of(
                SchemaType.JSON,
                text.replace("DRAFT_2020", "'$schema':'https://json-schema.org/draft/2020-12/schema'"));
    }

    private static Analysis.Resolved alone(String text) {
        return new Analysis.Resolved(schema(text), List.of());
    }

    private static List<String> whyCannotRead(String reader, String writer) {
        return analyse(alone(reader), alone(writer)).incompatibilities();
    }

    /** Equal schemas are not compared at all. This one differs by a keyword that constrains nothing. */
    private static String otherwiseEqual(String text) {
        return "{'format':'other'," + text.substring(1);
    }

    /** The wide schema accepts all documents of the narrow one, and more. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            true                                                   | {'type':'string'}
            {'type':'number'}                                      | {'type':'integer'}
            {'type':['null','string']}                             | {'type':'string'}
            {'oneOf':[{'type':'null'},{'type':'number'}]}          | {'type':['null','integer']}
            {'type':['null','string']}                             | {'anyOf':[{'type':'null'},{'const':'a'}]}
            {'enum':['a','b',1.0]}                                 | {'enum':[1,'a']}
            {'minimum':1}                                          | {'exclusiveMinimum':1}
            {'maximum':1}                                          | {'maximum':1,'exclusiveMaximum':true}
            {'multipleOf':0.5}                                     | {'multipleOf':1.5}
            {'maxLength':9}                                        | {'maxLength':8}
            {}                                                     | {'pattern':'^a'}
            {'minItems':1}                                         | {'minItems':1,'uniqueItems':true}
            {'items':{'type':'number'}}                            | {DRAFT_2020,'prefixItems':[{'type':'integer'}],'items':false}
            {'items':[{'type':'null'}]}                            | {'items':[{'type':'null'},{'type':'null'}]}
            {'required':['a']}                                     | {'required':['b','a']}
            {'properties':{'a':{'type':'null'}}}                   | {'additionalProperties':false}
            {'patternProperties':{'^a':{'type':'number'}}}         | {'properties':{'ab':{'const':1}},'additionalProperties':false}
            {DRAFT_2020,'dependentRequired':{'a':['b']}}           | {DRAFT_2020,'dependentRequired':{'a':['b','c']}}
            {'not':{'type':'integer'}}                             | {'not':{'type':'number'}}
            {'allOf':[{'minimum':1},{'maximum':9}]}                | {'allOf':[{'maximum':8},{'minimum':2}]}
            {}                                                     | {'if':{'type':'string'},'then':{'minLength':1}}
            {'items':{'$ref':'#'}}                                 | {'items':{'$ref':'#'},'maxItems':2}
            {'$ref':'#n','$defs':{'a':{'$anchor':'n','maximum':5}}} | {'maximum':4}
            """)
    void aWiderSchemaReadsANarrowerOneAndNotTheOtherWayRound(String wide, String narrow) {
        assertThat(whyCannotRead(wide, narrow)).isEmpty();
        assertThat(whyCannotRead(narrow, wide)).hasSize(1);
        assertThat(whyCannotRead(narrow, otherwiseEqual(narrow))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {DRAFT_2020,'unevaluatedProperties':false}             | {DRAFT_2020,'unevaluatedProperties':false,'properties':{'b':{}}}
            {DRAFT_2020,'$dynamicRef':'#/$defs/a','$defs':{'a':{'const':1}}} | {DRAFT_2020,'$dynamicRef':'#/$defs/a','$defs':{'a':{}}}
            {'maxLength':5} | {'$schema':'http://json-schema.org/draft-07/schema#','$ref':'#/$defs/s','maxLength':5,'$defs':{'s':{}}}
            """)
    void equalKeywordsDoNotMakeSchemasCompatibleIfTheyMeanSomethingElse(String reader, String writer) {
        assertThat(whyCannotRead(reader, writer)).hasSize(1);
        assertThat(whyCannotRead(writer, writer)).isEmpty();
    }

    @Test
    void aPropertyCanBeAddedOnlyToAClosedObject() {
        String added = "{'properties':{'home':{'properties':{'zip':{'type':'integer'}}}}}";

        assertThat(whyCannotRead(added, "{'properties':{'home':{'additionalProperties':false}}}"))
                .isEmpty();
        assertThat(whyCannotRead(added, "{'properties':{'home':{'type':'object'}}}"))
                .containsExactly(
                        "The new schema cannot read records of version 1: the field 'home.zip' can have any value in those"
                                + " records, because their schema allows additional properties.");
    }

    @Test
    void aNewRequiredPropertyNeedsADefault() {
        String closed = "{'additionalProperties':false}";

        assertThat(whyCannotRead("{'properties':{'a':{'default':0}},'required':['a']}", closed))
                .isEmpty();
        assertThat(whyCannotRead("{'properties':{'a':{}},'required':['a']}", closed))
                .singleElement()
                .asString()
                .contains("'a' is required");
    }

    @Test
    void aChangeInAReferencedDocumentIsSeen() {
        Function<String, Analysis.Resolved> person = zip -> new Analysis.Resolved(
                schema(
                        "{'$id':'https://example.org/person.json','properties':{'zip':{'$ref':'address.json#/$defs/zip'}}}"),
                List.of(new Analysis.Dependency(
                        "address.json", schema("{'$defs':{'zip':{'$ref':'#/$defs/code'},'code':" + zip + "}}"))));

        assertThat(analyse(person.apply("{'type':'string'}"), person.apply("{'type':'integer'}"))
                        .incompatibilities())
                .singleElement()
                .asString()
                .contains("the field 'zip' cannot be of the type integer");
    }

    @Test
    void anotherTypeOfSchemaIsIncompatible() {
        Analysis.Resolved avro =
                new Analysis.Resolved(new Schema(SchemaType.AVRO, "\"string\"", List.of(), null), List.of());

        assertThat(analyse(alone("true"), avro).incompatibilities())
                .containsExactly("Version 1 has the type AVRO, and the new schema has JSON.");
    }

    @Test
    void theTextLosesOnlyItsWhiteSpace() {
        Analysis.Result result = analyse(alone("{ 'type': 'number', 'maximum': 0.10000000000000000000010 }"));

        assertThat(result.schema()).isEqualTo(schema("{'type':'number','maximum':0.10000000000000000000010}"));
        assertThat(analyse(alone("{'maximum':0.10000000000000000000010,'type':'number'}"))
                        .digests()
                        .normal())
                .isEqualTo(result.digests().normal());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "7",
                "{'type':'record'}",
                "{'properties':{'a':'string'}}",
                "{'required':'a'}",
                "{'$ref':'#/nothing'}",
                "{'$ref':'http://127.0.0.1:1/a.json'}",
                "{'$ref':'file:///no/such/schema.json'}"
            })
    void anInvalidSchemaIsRefused(String text) {
        assertThatThrownBy(() -> analyse(alone(text)))
                .isInstanceOfSatisfying(
                        SchemaRefusal.class,
                        refusal -> assertThat(refusal.error()).isEqualTo(SchemaError.INVALID_SCHEMA));
    }

    @Test
    void aWideSchemaIsWithinTheLimits() {
        String wide = "{'properties':{"
                + AvroTexts.fields(5000, at -> "'p" + at + "':{'type':['null','string'],'maxLength':9}") + "}}";

        assertThat(whyCannotRead(wide, otherwiseEqual(wide))).isEmpty();
    }

    static Stream<String> endlessComparisons() {
        String choices = AvroTexts.fields(40, at -> "{'anyOf':[{'minimum':1},{'minimum':2}]}");
        return Stream.of(
                "{'$ref':'#'}",
                "{'anyOf':[{'$ref':'#'}]}",
                "{'allOf':[" + choices + "]}",
                "{'properties':{'a':{}},'patternProperties':{'((a{1000}){1000}){1000}':{}}}");
    }

    @ParameterizedTest
    @MethodSource("endlessComparisons")
    @Timeout(20)
    void aComparisonThatWouldNotEndIsRefused(String text) {
        assertThatThrownBy(() -> whyCannotRead(text, otherwiseEqual(text)))
                .isInstanceOfSatisfying(
                        SchemaRefusal.class,
                        refusal -> assertThat(refusal.error()).isEqualTo(SchemaError.TOO_LARGE));
    }

    private static String recursive(String more) {
        return IntStream.range(0, 7)
                .mapToObj(each -> "'p" + each + "':{'$ref':'#'}")
                .collect(Collectors.joining(",", "{" + more + "'type':'object','properties':{", "}}"));
    }

    private static String events(int count) {
        String fields = IntStream.range(0, 10)
                .mapToObj(each -> "'f" + each + "':{'type':'string'}")
                .collect(Collectors.joining(","));
        return IntStream.range(0, count)
                .mapToObj(each -> "{'type':'object','additionalProperties':false,'required':['kind'],'properties':{"
                        + fields + ",'kind':{'const':'event" + each + "'}}}")
                .collect(Collectors.joining(",", "{'oneOf':[", "]}"));
    }

    @Test
    void aRecursiveSchemaAndOneOfManyEventsGetASecondVersion() {
        assertThat(whyCannotRead(recursive("'maxProperties':9,"), recursive("'maxProperties':8,")))
                .isEmpty();
        assertThat(whyCannotRead(recursive("'maxProperties':8,"), recursive("'maxProperties':9,")))
                .isNotEmpty();
        assertThat(whyCannotRead(events(31), events(30))).isEmpty();
        assertThat(whyCannotRead(events(30), events(31))).isNotEmpty();
    }

    @Test
    void otherWordsAloneAreCompatibleButAPropertyNamedTitleIsNoWord() {
        String closed = "DRAFT_2020,'allOf':[{%s'properties':{'title':{'type':'%s'}}}],'unevaluatedProperties':false}";

        assertThat(whyCannotRead(
                        "{'title':'New'," + closed.formatted("'description':'more',", "string"),
                        "{" + closed.formatted("", "string")))
                .isEmpty();
        assertThat(whyCannotRead("{" + closed.formatted("", "integer"), "{" + closed.formatted("", "string")))
                .isNotEmpty();
    }

    /** While A is compared, B passes on the assumption that A does. A then fails, and the reader's other branch has B too. */
    @Test
    void aPairThatHasPassedOnAFalseAssumptionIsComparedAgain() {
        String definitions =
                "'definitions':{'A':{'type':'object','properties':{'b':{'$ref':'#/definitions/B'},'n':{'type':'%s'}}},"
                        + "'B':{'type':'object','properties':{'a':{'$ref':'#/definitions/A'}}}}";
        String properties = "'properties':{'first':%s,'second':{'$ref':'#/definitions/B'}}";
        String reader = "{" + properties.formatted("{'anyOf':[{'$ref':'#/definitions/A'},true]}") + ","
                + definitions.formatted("integer") + "}";
        String writer =
                "{" + properties.formatted("{'$ref':'#/definitions/A'}") + "," + definitions.formatted("string") + "}";

        assertThat(whyCannotRead(reader, writer)).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'oneOf':[{'type':'integer'},{'type':'null'},{'type':'number'}]}          | {'oneOf':[{'type':'integer'},{'type':'null'}]}
            {'oneOf':[{'type':'string'},{}]}                                          | {'oneOf':[{'type':'string'},{'type':'integer'}]}
            {'maxLength':3}                                                           | {'$ref':'#/definitions/a','maxLength':3,'definitions':{'a':{}}}
            {'items':[{'type':'null'}]}                                               | {'prefixItems':[{'type':'null'}]}
            {DRAFT_2020,'dependentRequired':{'a':['b']}}                              | {'dependentRequired':{'a':['b']}}
            """)
    void aReaderThatWouldRefuseRecordsOfTheWriterIsIncompatible(String reader, String writer) {
        assertThat(whyCannotRead(reader, writer)).isNotEmpty();
    }

    @Test
    void aSchemaThatIsUsedTwiceOnEachLevelIsComparedOnce() {
        String doubling = AvroTexts.fields(
                40,
                at -> "'d" + at + "':{'properties':{'a':{'$ref':'#/$defs/d" + (at + 1) + "'},'b':{'$ref':'#/$defs/d"
                        + (at + 1) + "'}}}");
        String text = "{'$ref':'#/$defs/d0','$defs':{" + doubling + ",'d40':{}}}";

        assertThat(whyCannotRead(text, otherwiseEqual(text))).isEmpty();
    }

    @Test
    void branchesWithoutATypeCanGetAFurtherOne() {
        assertThat(whyCannotRead(
                        events(3).replace("'type':'object',", ""), events(2).replace("'type':'object',", "")))
                .isEmpty();
    }

    @Test
    void aReferencedDocumentHasItsOwnDraft() {
        Function<Integer, Analysis.Resolved> withLength = length -> new Analysis.Resolved(
                schema("{'$ref':'name.json'}"),
                List.of(new Analysis.Dependency(
                        "name.json",
                        schema("{DRAFT_2020,'$ref':'#/$defs/s','$defs':{'s':{}},'maxLength':" + length + "}"))));

        assertThat(analyse(withLength.apply(3), withLength.apply(10)).incompatibilities())
                .hasSize(1);
    }

    /** People give each value of an enum a title in this way. */
    @Test
    void aChoiceOfManyConstantsCanGainOne() {
        IntFunction<Schema> countries = count -> Schemas.of(
                SchemaType.JSON,
                "{'type':'string','oneOf':[" + LargeSchemas.repeated(count, "{'const':'c@','title':'Country @'}", ",")
                        + "]}");

        assertThat(Schemas.whyCannotRead(countries.apply(251), countries.apply(250)))
                .isEmpty();
        assertThat(Schemas.whyCannotRead(countries.apply(250), countries.apply(251)))
                .isNotEmpty();
    }
}
