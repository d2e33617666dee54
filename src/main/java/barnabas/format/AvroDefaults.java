package barnabas.format;

import barnabas.schema.SchemaError;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;
import org.jspecify.annotations.Nullable;

/** Checks that the default of each field is a value of its type, in a limited number of steps (rule R17). */
final class AvroDefaults {
    private int steps;

    /** Throws a {@link barnabas.schema.SchemaRefusal} that names the field. */
    void requireValid(List<AvroFields.Located> fields) {
        for (AvroFields.Located located : fields) {
            JsonNode value = Accessor.defaultValue(located.field());
            if (value != null && !fits(value, located.field().schema(), 0)) {
                throw SchemaError.INVALID_SCHEMA.because(
                        "The default of " + located.describe() + " is not a value of its type: " + value);
            }
        }
    }

    private boolean fits(@Nullable JsonNode value, Schema type, int depth) {
        if (++steps > AvroWeight.WEIGHT_MAX || depth > JsonText.NESTING_MAX) {
            throw SchemaError.TOO_LARGE.because("The defaults of the schema are nested more than "
                    + JsonText.NESTING_MAX + " deep, or take more than " + AvroWeight.WEIGHT_MAX + " steps to check.");
        }
        if (value == null) {
            return false;
        }
        return switch (type.getType()) {
            case NULL -> value.isNull();
            case BOOLEAN -> value.isBoolean();
            case INT -> value.isIntegralNumber() && value.canConvertToInt();
            case LONG -> value.isIntegralNumber() && value.canConvertToLong();
            case FLOAT, DOUBLE -> value.isNumber();
            case STRING, BYTES, FIXED -> value.isTextual();
            case ENUM -> value.isTextual() && type.hasEnumSymbol(value.textValue());
            case ARRAY ->
                value.isArray() && value.valueStream().allMatch(item -> fits(item, type.getElementType(), depth + 1));
            case MAP ->
                value.isObject() && value.valueStream().allMatch(item -> fits(item, type.getValueType(), depth + 1));
            case UNION -> type.getTypes().stream().anyMatch(branch -> fits(value, branch, depth + 1));
            case RECORD ->
                value.isObject()
                        && type.getFields().stream()
                                .allMatch(field -> fits(valueOf(field, value), field.schema(), depth + 1));
        };
    }

    private static @Nullable JsonNode valueOf(Schema.Field field, JsonNode record) {
        return record.has(field.name()) ? record.get(field.name()) : Accessor.defaultValue(field);
    }
}
