package barnabas.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.internal.Accessor;

/** Encodes one record from the JSON that {@link AvroCodec} describes. A union may also name its branch where it need not. */
final class JsonToAvro {
    /** Defaults can contain further defaults, and each branch of a union may be tried. */
    private static final int STEPS_MAX = 1_000_000;

    private static final int SYMBOLS_SHOWN_MAX = 30;
    private static final int BYTES_MAX = 16 << 20;
    private static final List<Schema.Type> ROUNDING = List.of(Schema.Type.DOUBLE, Schema.Type.FLOAT);

    /** Is caught by nothing that tries the next branch of a union. */
    private static final class BeyondLimit extends IOException {
        private static final long serialVersionUID = 1L;

        BeyondLimit() {
            super("it is too large, or nested too deep");
        }
    }

    /** Is not caught either, because an outer union would then guess its own branch. */
    private static final class Ambiguous extends IOException {
        private static final long serialVersionUID = 1L;

        Ambiguous(UnfitRecordException fault) {
            super(fault.getMessage());
        }
    }

    /** Lets a branch that does not fit take its bytes back. */
    private static final class Output extends ByteArrayOutputStream {
        void truncate(int size) {
            count = size;
        }
    }

    /**
     * Where a value is.
     *
     * @param inDefault a default has a decimal in the form of its bytes
     */
    private record Place(FieldPath path, boolean inDefault) {
        Place inner(String name) {
            return new Place(path.field(name), inDefault);
        }

        UnfitRecordException fault(String fault) {
            return path.fault(fault);
        }
    }

    private final Output output = new Output();
    private final BinaryEncoder avro = EncoderFactory.get().directBinaryEncoder(output, null);
    private int steps;

    byte[] convert(JsonNode json, Schema type) throws IOException {
        Place top = new Place(FieldPath.TOP, false);
        if (type.getType() == Schema.Type.BYTES) {
            return bytes(json, type, top);
        }
        write(json, type, top);
        return output.toByteArray();
    }

    private void write(JsonNode json, Schema type, Place place) throws IOException {
        if (++steps > STEPS_MAX || place.path().depth() > JsonText.NESTING_MAX || output.size() > BYTES_MAX) {
            throw new BeyondLimit();
        }
        switch (type.getType()) {
            case NULL -> require(json.isNull(), json, type, place);
            case BOOLEAN ->
                avro.writeBoolean(require(json.isBoolean(), json, type, place).booleanValue());
            case INT, LONG -> avro.writeLong(integer(json, type, place));
            case FLOAT -> avro.writeFloat(Float.parseFloat(floatingPoint(json, type, place)));
            case DOUBLE -> avro.writeDouble(Double.parseDouble(floatingPoint(json, type, place)));
            case STRING ->
                avro.writeString(require(
                                json.isTextual()
                                        && (place.inDefault() || AvroLogicalTypes.fitsIfUuid(type, json.textValue())),
                                json,
                                type,
                                place)
                        .textValue());
            case BYTES -> avro.writeBytes(bytes(json, type, place));
            case FIXED -> {
                byte[] bytes = bytes(json, type, place);
                require(bytes.length == type.getFixedSize(), json, type, place);
                avro.writeFixed(bytes);
            }
            case ENUM ->
                avro.writeEnum(type.getEnumOrdinal(
                        require(json.isTextual() && type.hasEnumSymbol(json.textValue()), json, type, place)
                                .textValue()));
            case UNION -> union(json, type, place);
            case RECORD -> record(require(json.isObject(), json, type, place), type, place);
            case ARRAY -> array(require(json.isArray(), json, type, place), type, place);
            case MAP -> map(require(json.isObject(), json, type, place), type, place);
        }
    }

    private static long integer(JsonNode json, Schema type, Place place) {
        if (json.isTextual() && AvroLogicalTypes.isTime(type)) {
            return AvroLogicalTypes.parseTime(type, json.textValue()).orElseThrow(() -> mismatch(json, type, place));
        }
        boolean fits = type.getType() == Schema.Type.INT ? json.canConvertToInt() : json.canConvertToLong();
        return require(json.isIntegralNumber() && fits, json, type, place).longValue();
    }

    private static String floatingPoint(JsonNode json, Schema type, Place place) {
        // Avro has turned the text of a default into a number already.
        if ((json.isTextual() || place.inDefault()) && WrittenNumber.SPECIAL_NUMBERS.contains(json.asText())) {
            return json.asText();
        }
        boolean isFloat = type.getType() == Schema.Type.FLOAT;
        boolean fits =
                json.isNumber() && (place.inDefault() || !WrittenNumber.isOutOfRange(json.decimalValue(), isFloat));
        return require(fits, json, type, place).asText();
    }

    private static byte[] bytes(JsonNode json, Schema type, Place place) {
        if (AvroLogicalTypes.isDecimal(type) && !place.inDefault()) {
            return AvroLogicalTypes.writeDecimal(
                            type, require(json.isNumber(), json, type, place).decimalValue())
                    .orElseThrow(() -> mismatch(json, type, place));
        }
        require(
                json.isTextual() && json.textValue().chars().allMatch(character -> character <= 0xff),
                json,
                type,
                place);
        return json.textValue().getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * Takes the branch that the JSON names, else the first one that fits. A number or a text prefers a branch that keeps it as it
     * is. An object that fits two branches is refused, because the branch is a part of its meaning.
     */
    private void union(JsonNode json, Schema type, Place place) throws IOException {
        String name = json.isObject() && json.size() == 1 && !place.inDefault()
                ? json.fieldNames().next()
                : "";
        Integer named = type.getIndexNamed(name);
        List<Map.Entry<Integer, JsonNode>> attempts = new ArrayList<>();
        for (int index = 0; index < type.getTypes().size(); index++) {
            if (json.isNull() == (type.getTypes().get(index).getType() == Schema.Type.NULL)) {
                attempts.add(Map.entry(index, json));
            }
        }
        if (json.isNumber() && !place.inDefault()) {
            attempts.sort(Comparator.comparingInt(
                    attempt -> rankForNumber(type.getTypes().get(attempt.getKey()))));
        }
        if (json.isTextual() && !place.inDefault()) {
            attempts.sort(Comparator.comparing(attempt ->
                    ROUNDING.contains(type.getTypes().get(attempt.getKey()).getType())));
        }
        if (named != null) {
            // A map, or a record, can have a key with the name of the branch.
            attempts.add(AvroCodec.namesItsBranch(type) ? 0 : attempts.size(), Map.entry(named, json.get(name)));
        }
        steps += type.getTypes().size();
        List<UnfitRecordException> faults = new ArrayList<>();
        boolean mayBeAmbiguous = json.isObject() && named == null && !place.inDefault();
        List<String> fitting = new ArrayList<>();
        for (Map.Entry<Integer, JsonNode> attempt : attempts) {
            Schema branch = type.getTypes().get(attempt.getKey());
            int size = output.size();
            try {
                avro.writeIndex(attempt.getKey());
                write(attempt.getValue(), branch, place);
                fitting.add(branch.getFullName());
            } catch (UnfitRecordException fault) {
                output.truncate(size);
                faults.add(fault);
            }
            if (fitting.size() > (mayBeAmbiguous ? 1 : 0)) {
                break;
            }
        }
        if (fitting.size() > 1) {
            throw new Ambiguous(place.fault("fits both " + String.join(" and ", fitting)
                    + ", so it has to name one, as in {\"" + fitting.getFirst() + "\": ...}"));
        }
        if (!fitting.isEmpty()) {
            return;
        }
        throw faults.size() == 1 || (named != null && !faults.isEmpty()) ? faults.get(0) : mismatch(json, type, place);
    }

    /** A floating-point type may round a number, and a time gives it another meaning. */
    private static int rankForNumber(Schema branch) {
        return AvroLogicalTypes.isTime(branch) ? ROUNDING.size() : ROUNDING.indexOf(branch.getType());
    }

    private void record(JsonNode json, Schema type, Place place) throws IOException {
        steps += json.size();
        for (Map.Entry<String, JsonNode> given : json.properties()) {
            if (type.getField(given.getKey()) == null) {
                throw place.inner(given.getKey()).fault("is not in the schema");
            }
        }
        for (Schema.Field field : type.getFields()) {
            Place inner = place.inner(field.name());
            if (json.has(field.name())) {
                write(json.get(field.name()), field.schema(), inner);
            } else if (field.hasDefaultValue()) {
                write(Accessor.defaultValue(field), field.schema(), new Place(inner.path(), true));
            } else {
                throw inner.fault("is missing, and has no default");
            }
        }
    }

    private void array(JsonNode json, Schema type, Place place) throws IOException {
        avro.setItemCount(json.size());
        for (int index = 0; index < json.size(); index++) {
            write(json.get(index), type.getElementType(), new Place(place.path().item(index), place.inDefault()));
        }
        avro.writeArrayEnd();
    }

    private void map(JsonNode json, Schema type, Place place) throws IOException {
        avro.setItemCount(json.size());
        for (Map.Entry<String, JsonNode> entry : json.properties()) {
            avro.writeString(entry.getKey());
            write(entry.getValue(), type.getValueType(), place.inner(entry.getKey()));
        }
        avro.writeMapEnd();
    }

    private static JsonNode require(boolean fits, JsonNode json, Schema type, Place place) {
        if (!fits) {
            throw mismatch(json, type, place);
        }
        return json;
    }

    private static UnfitRecordException mismatch(JsonNode json, Schema type, Place place) {
        String given = json.isContainerNode() ? (json.isArray() ? "an array" : "an object") : json.toString();
        return place.fault("has to be " + expected(type) + ", but is " + given);
    }

    private static String expected(Schema type) {
        if (AvroLogicalTypes.isDecimal(type)) {
            return "a number of " + type.getObjectProp("precision") + " digits at most, with "
                    + ((LogicalTypes.Decimal) type.getLogicalType()).getScale() + " of them after the point";
        } else if (AvroLogicalTypes.isTime(type)) {
            return "a " + type.getLogicalType().getName() + " such as \"" + AvroLogicalTypes.printTime(type, 0) + "\"";
        }
        return switch (type.getType()) {
            case ENUM ->
                type.getEnumSymbols().size() > SYMBOLS_SHOWN_MAX
                        ? "a symbol of " + type.getFullName()
                        : "one of " + type.getEnumSymbols();
            case UNION ->
                "one of the types "
                        + type.getTypes().stream().map(Schema::getFullName).toList();
            case FIXED -> "a string of " + type.getFixedSize() + " bytes";
            default -> "of the type " + (AvroLogicalTypes.fitsIfUuid(type, "") ? type.getFullName() : "uuid");
        };
    }
}
