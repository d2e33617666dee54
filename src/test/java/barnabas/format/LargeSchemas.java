package barnabas.format;

import static barnabas.schema.SchemaType.AVRO;
import static barnabas.schema.SchemaType.JSON;
import static barnabas.schema.SchemaType.PROTOBUF;

import barnabas.schema.SchemaType;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Schemas that repeat one part, up to about the limits of rule R17. The {@code @} in a part stands for its number. */
public enum LargeSchemas {
    AVRO_SYMBOLS(AVRO, 90_000, "{'type':'enum','name':'E','symbols':[%s]}", "'S@'", count -> "'S1'"),
    AVRO_FIELDS(
            AVRO,
            24_000,
            "{'type':'record','name':'R','fields':[%s]}",
            "{'name':'f@','type':'int'}",
            LargeSchemas::object),
    AVRO_ENUMS(
            AVRO,
            12_000,
            "{'type':'record','name':'R','fields':[%s]}",
            "{'name':'f@','type':{'type':'enum','name':'E@','symbols':['A']}}",
            count -> "{" + repeated(count, "'f@':'A'", ",") + "}"),
    PROTOBUF_MESSAGES(PROTOBUF, 9_900, "%s", "message Message@ {}", count -> "{}"),
    PROTOBUF_FIELDS(PROTOBUF, 17_000, "syntax='proto3'; message R {%s}", "int32 f_@=@;", LargeSchemas::object),
    PROTOBUF_RESERVED(
            PROTOBUF,
            9_000,
            "syntax='proto3'; message R {%s}",
            "int32 f@=@; reserved 2000@; reserved 'r@';",
            LargeSchemas::object),
    JSON_PROPERTIES(JSON, 80_000, "{'properties':{%s}}", "'f@':{}", LargeSchemas::object),
    JSON_VALUES(JSON, 60_000, "{'enum':[%s]}", "{'a':@}", count -> "{'a':1}"),
    JSON_BRANCHES(JSON, 60_000, "{'anyOf':[%s]}", "{'const':@}", count -> "1");

    private final SchemaType type;
    private final int largest;
    private final String frame;
    private final String part;

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final IntFunction<String> record;

    LargeSchemas(SchemaType type, int largest, String frame, String part, IntFunction<String> record) {
        this.type = type;
        this.largest = largest;
        this.frame = frame;
        this.part = part;
        this.record = record;
    }

    public SchemaType type() {
        return type;
    }

    /** A number of parts that is just within the limits. */
    public int largest() {
        return largest;
    }

    public String schema(int parts) {
        return frame.replace("%s", repeated(parts, part, type == PROTOBUF ? "\n" : ","))
                .replace('\'', '"');
    }

    /** The JSON of a record that fits the schema with so many parts. */
    public String record(int parts) {
        return record.apply(parts).replace('\'', '"');
    }

    private static String object(int fields) {
        return "{" + repeated(fields, "'f@':1", ",") + "}";
    }

    public static String repeated(int count, String part, String separator) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> part.replace("@", Integer.toString(number)))
                .collect(Collectors.joining(separator));
    }
}
