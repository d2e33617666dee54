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
        return Schemas.of(SchemaType.JSON, text);
    }

    private static Analysis.Resolved alone(String text) {
        return new Analysis.Resolved(schema(text), List.of());
    }

    private static List<String> whyCannotRead(String reader, String writer) {
        return analyse(alone(reader), alone(writer)).incompatibilities();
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
            {'items':{'type':'number'}}                            | {'prefixItems':[{'type':'integer'}],'items':false}
            {'items':[{'type':'null'}]}                            | {'items':[{'type':'null'},{'type':'null'}]}
            {'required':['a']}                                     | {'required':['b','a']}
            {'properties':{'a':{'type':'null'}}}                   | {'additionalProperties':false}
            {'patternProperties':{'^a':{'type':'number'}}}         | {'properties':{'ab':{'const':1}},'additionalProperties':false}
            {'dependentRequired':{'a':['b']}}                      | {'dependentRequired':{'a':['b','c']}}
            {'not':{'type':'integer'}}                             | {'not':{'type':'number'}}
            {'allOf':[{'minimum':1},{'maximum':9}]}                | {'allOf':[{'maximum':8},{'minimum':2}]}
            {}                                                     | {'if':{'type':'string'},'then':{'minLength':1}}
            {'items':{'$ref':'#'}}                                 | {'items':{'$ref':'#'},'maxItems':2}
            {'$ref':'#n','$defs':{'a':{'$anchor':'n','maximum':5}}} | {'maximum':4}
            """)
    void aWiderSchemaReadsANarrowerOneAndNotTheOtherWayRound(String wide, String narrow) {
        assertThat(whyCannotRead(wide, narrow)).isEmpty();
        assertThat(whyCannotRead(narrow, wide)).hasSize(1);
        assertThat(whyCannotRead(narrow, narrow)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'unevaluatedProperties':false}                        | {'unevaluatedProperties':false,'properties':{'b':{}}}
            {'$dynamicRef':'#/$defs/a','$defs':{'a':{'const':1}}}  | {'$dynamicRef':'#/$defs/a','$defs':{'a':{}}}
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

        assertThat(whyCannotRead(wide, wide)).isEmpty();
    }

    static Stream<String> endlessComparisons() {
        String choices = AvroTexts.fields(40, at -> "{'anyOf':[{'minimum':1},{'minimum':2}]}");
        String doubling = AvroTexts.fields(
                40,
                at -> "'d" + at + "':{'properties':{'a':{'$ref':'#/$defs/d" + (at + 1) + "'},'b':{'$ref':'#/$defs/d"
                        + (at + 1) + "'}}}");
        return Stream.of(
                "{'$ref':'#'}",
                "{'anyOf':[{'$ref':'#'}]}",
                "{'allOf':[" + choices + "]}",
                "{'$ref':'#/$defs/d0','$defs':{" + doubling + ",'d40':{}}}",
                "{'properties':{'a':{}},'patternProperties':{'((a{1000}){1000}){1000}':{}}}");
    }

    @ParameterizedTest
    @MethodSource("endlessComparisons")
    @Timeout(20)
    void aComparisonThatWouldNotEndIsRefused(String text) {
        assertThatThrownBy(() -> whyCannotRead(text, text))
                .isInstanceOfSatisfying(
                        SchemaRefusal.class,
                        refusal -> assertThat(refusal.error()).isEqualTo(SchemaError.TOO_LARGE));
    }
}
