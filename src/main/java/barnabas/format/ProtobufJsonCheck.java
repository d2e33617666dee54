package barnabas.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Struct;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.Value;
import java.math.BigDecimal;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Walks through the JSON of one record BEFORE Protobuf's library parses it. The library takes an array of one value for that value,
 * 31 February for 3 March, 5 for "5", and -0.0 for 0.0. It also has no limit for the memory of the messages (rule R21).
 */
final class ProtobufJsonCheck {
    private static final Set<String> WITH_ANY_JSON = Set.of("google.protobuf.Value", "google.protobuf.ListValue");
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(\\d{1,999}+\\.?\\d{0,999}+|\\.\\d{1,999}+)([eE][-+]?\\d{1,3})?");
    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9]\\d{0,19}");
    private static final Pattern DURATION = Pattern.compile("-?\\d++(\\.\\d{0,9})?s");

    /** The library rounds this to the negative zero that it cannot parse. */
    private static final JsonNode BELOW_ZERO = new DecimalNode(new BigDecimal("-1e-400"));

    private final TypeRegistry types;
    private final ProtobufRecordSize size;
    private final Map<Descriptor, Map<String, FieldDescriptor>> fieldsByName = new HashMap<>();

    ProtobufJsonCheck(TypeRegistry types) {
        this.types = types;
        this.size = new ProtobufRecordSize(types);
    }

    /** Returns what the library has to parse, and may change the given JSON for that. It leaves most faults to the library. */
    JsonNode check(JsonNode json, Descriptor type, FieldPath path) {
        size.addMessage(type);
        if (json.isNull()) {
            return json;
        } else if (hasOwnJson(type)) {
            return checkWellKnown(json, type, path);
        }
        Set<FieldDescriptor> seen = new HashSet<>();
        for (Map.Entry<String, JsonNode> given : json.properties()) {
            FieldPath inner = path.field(given.getKey());
            FieldDescriptor field = fieldNamed(given.getKey(), type);
            if (field == null) {
                throw inner.fault("is not in the schema");
            }
            require(seen.add(field), inner, "is given twice, also under its other name");
            given.setValue(checkField(given.getValue(), field, inner));
        }
        return json;
    }

    /** Google's own messages have a JSON without their fields. */
    static boolean hasOwnJson(Descriptor type) {
        return switch (type.getFile().getName()) {
            case "google/protobuf/any.proto",
                    "google/protobuf/duration.proto",
                    "google/protobuf/field_mask.proto",
                    "google/protobuf/struct.proto",
                    "google/protobuf/timestamp.proto",
                    "google/protobuf/wrappers.proto" -> true;
            default -> false;
        };
    }

    /** By its name in the schema or in JSON. */
    @Nullable FieldDescriptor fieldNamed(String name, Descriptor type) {
        return fieldsByName.computeIfAbsent(type, ProtobufJsonCheck::byName).get(name);
    }

    private static Map<String, FieldDescriptor> byName(Descriptor type) {
        Map<String, FieldDescriptor> fields = new HashMap<>();
        for (FieldDescriptor field : type.getFields()) {
            fields.put(field.getName(), field);
            fields.put(field.getJsonName(), field);
        }
        return fields;
    }

    private JsonNode checkWellKnown(JsonNode json, Descriptor type, FieldPath path) {
        if (type.getFile().getName().equals("google/protobuf/wrappers.proto")) {
            return checkValue(json, type.findFieldByNumber(1), path);
        }
        switch (type.getName()) {
            case "Any" -> checkHeld(json, path);
            case "Timestamp" -> requireRealTime(json, path);
            case "Duration" ->
                require(
                        DURATION.matcher(json.asText()).matches(),
                        path,
                        "has to be a duration such as \"1.000000001s\"");
            case "FieldMask" -> require(json.isTextual(), path, "has to be a string");
            default -> {
                return checkDoubles(json, path);
            }
        }
        return json;
    }

    private void checkHeld(JsonNode json, FieldPath path) {
        Descriptor held = ProtobufFiles.heldByAny(json.path("@type").asText(), types);
        if (held != null && json instanceof ObjectNode any) {
            JsonNode url = any.remove("@type");
            if (hasOwnJson(held)) {
                require(any.size() == 1 && any.has("value"), path, "has to have only '@type' and 'value'");
                any.set("value", check(any.get("value"), held, path));
            } else {
                check(any, held, path);
            }
            any.set("@type", url);
        }
    }

    private static void requireRealTime(JsonNode json, FieldPath path) {
        try {
            DateTimeFormatter.ISO_OFFSET_DATE_TIME.parse(json.asText());
        } catch (DateTimeParseException unreal) {
            throw path.fault("is no time that exists");
        }
    }

    /** A Struct keeps each number as a double. */
    private JsonNode checkDoubles(JsonNode json, FieldPath path) {
        // A key or an item, and its value.
        size.addMessage(Struct.getDescriptor());
        size.addMessage(Value.getDescriptor());
        if (json instanceof ObjectNode object) {
            object.properties().forEach(each -> each.setValue(checkDoubles(each.getValue(), path)));
        } else if (json instanceof ArrayNode array) {
            for (int index = 0; index < array.size(); index++) {
                array.set(index, checkDoubles(array.get(index), path));
            }
        }
        return json.isNumber() ? checkFraction(json, false, path) : json;
    }

    private JsonNode checkField(JsonNode json, FieldDescriptor field, FieldPath path) {
        if (field.isMapField()) {
            for (Map.Entry<String, JsonNode> entry : json.properties()) {
                FieldPath inner = path.field(entry.getKey());
                FieldDescriptor.JavaType ofKeys =
                        field.getMessageType().findFieldByNumber(1).getJavaType();
                boolean isNumber = ofKeys == FieldDescriptor.JavaType.INT || ofKeys == FieldDescriptor.JavaType.LONG;
                // Otherwise two keys could be the same number.
                require(
                        !isNumber || INTEGER.matcher(entry.getKey()).matches(),
                        inner,
                        "needs a plain integer as its key");
                entry.setValue(
                        checkValue(entry.getValue(), field.getMessageType().findFieldByNumber(2), inner));
            }
        } else if (!field.isRepeated()) {
            return checkValue(json, field, path);
        } else if (json instanceof ArrayNode array) {
            for (int index = 0; index < array.size(); index++) {
                array.set(index, checkValue(array.get(index), field, path.item(index)));
            }
        }
        return json;
    }

    private JsonNode checkValue(JsonNode json, FieldDescriptor field, FieldPath path) {
        boolean isMessage = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
        require(
                !json.isArray()
                        || (isMessage
                                && WITH_ANY_JSON.contains(field.getMessageType().getFullName())),
                path,
                "cannot have an array as a value");
        if (json.isTextual()) {
            requirePlainIfNumber(json.textValue(), field, path);
        }
        return switch (field.getJavaType()) {
            case MESSAGE -> check(json, field.getMessageType(), path);
            case FLOAT, DOUBLE -> checkFraction(json, field.getJavaType() == FieldDescriptor.JavaType.FLOAT, path);
            case STRING, BYTE_STRING -> {
                if (json.isNumber() || json.isBoolean()) {
                    throw path.fault("has to be a string, but is " + json);
                }
                yield json;
            }
            default -> json;
        };
    }

    /** A number in a string has passed no limit yet, and the library would write out all zeros of its exponent. */
    private static void requirePlainIfNumber(String text, FieldDescriptor field, FieldPath path) {
        boolean isPlain = switch (field.getJavaType()) {
            case FLOAT, DOUBLE ->
                WrittenNumber.SPECIAL_NUMBERS.contains(text)
                        || NUMBER.matcher(text).matches();
            case INT, LONG -> NUMBER.matcher(text).matches();
            default -> true;
        };
        if (!isPlain) {
            throw path.fault("has to be a number, but is \"" + text + "\"");
        }
    }

    private static JsonNode checkFraction(JsonNode json, boolean isFloat, FieldPath path) {
        if (!json.isNumber() && !NUMBER.matcher(json.asText()).matches()) {
            return json;
        }
        BigDecimal number = new BigDecimal(json.asText());
        require(!WrittenNumber.isOutOfRange(number, isFloat), path, "is too large or too small for its type");
        return number.signum() == 0 && json.asText().startsWith("-") ? BELOW_ZERO : json;
    }

    private static void require(boolean fits, FieldPath path, String fault) {
        if (!fits) {
            throw path.fault(fault);
        }
    }
}
