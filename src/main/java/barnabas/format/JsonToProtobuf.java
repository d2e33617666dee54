package barnabas.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.util.JsonFormat;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Encodes one Protobuf message with the library's parser of JSON. This class finds the field of each fault. */
record JsonToProtobuf(TypeRegistry types) {
    private static final Set<String> WITH_ANY_JSON = Set.of("google.protobuf.Value", "google.protobuf.ListValue");

    Message convert(JsonNode json, Descriptor type) {
        DynamicMessage.Builder record = DynamicMessage.newBuilder(type);
        try {
            merge(json, record);
        } catch (InvalidProtocolBufferException unfit) {
            throw locate(json, type, "", unfit);
        }
        if (!record.isInitialized()) {
            throw UnfitRecordException.at(record.findInitializationErrors().get(0), "is required, but missing");
        }
        refuseGuesses(json, type, "");
        return record.build();
    }

    /** The library takes an array of one value for that value, 31 February for 3 March, 5 for "5", and -0.0 for 0.0. */
    private void refuseGuesses(JsonNode json, Descriptor type, String path) {
        if (type.getFullName().equals(ProtobufFiles.ANY) && json instanceof ObjectNode any && any.has("@type")) {
            Descriptor held = Objects.requireNonNull(
                    ProtobufFiles.heldByAny(any.get("@type").asText(), types));
            boolean hasOwnJson = held.getFile().getPackage().equals("google.protobuf");
            refuseGuesses(
                    hasOwnJson
                            ? any.path("value")
                            : any.objectNode().<ObjectNode>setAll(any).without("@type"),
                    held,
                    path);
        }
        if (type.getFile().getName().equals("google/protobuf/wrappers.proto")) {
            refuseConversion(json, type.findFieldByNumber(1), path);
        }
        if (type.getFullName().equals("google.protobuf.Timestamp") && !json.isNull()) {
            try {
                DateTimeFormatter.ISO_OFFSET_DATE_TIME.parse(json.asText());
            } catch (DateTimeParseException unreal) {
                throw UnfitRecordException.at(path, "is no time that exists");
            }
        }
        for (Map.Entry<String, JsonNode> given : fieldsIn(json, type)) {
            String inner = UnfitRecordException.pathOf(path, given.getKey());
            FieldDescriptor field = fieldNamed(given.getKey(), type).orElseThrow();
            FieldDescriptor ofValues =
                    field.isMapField() ? field.getMessageType().findFieldByNumber(2) : field;
            for (JsonNode value : field.isRepeated() ? given.getValue() : List.of(given.getValue())) {
                Descriptor message =
                        ofValues.getType() == FieldDescriptor.Type.MESSAGE ? ofValues.getMessageType() : null;
                if (value.isArray() && (message == null || !WITH_ANY_JSON.contains(message.getFullName()))) {
                    throw UnfitRecordException.at(inner, "cannot have an array as a value");
                } else if (message != null) {
                    refuseGuesses(value, message, inner);
                } else {
                    refuseConversion(value, ofValues, inner);
                }
            }
        }
    }

    private static void refuseConversion(JsonNode value, FieldDescriptor field, String path) {
        boolean isText =
                field.getType() == FieldDescriptor.Type.STRING || field.getType() == FieldDescriptor.Type.BYTES;
        if (isText && (value.isNumber() || value.isBoolean())) {
            throw UnfitRecordException.at(path, "has to be a string, but is " + value);
        }
        boolean hasFraction =
                field.getType() == FieldDescriptor.Type.FLOAT || field.getType() == FieldDescriptor.Type.DOUBLE;
        if (hasFraction && value.asText().matches("-0\\.?0*")) {
            throw UnfitRecordException.at(path, "is a negative zero, which Protobuf's parser of JSON would store as 0");
        }
    }

    /** Google's own messages have a JSON of their own, without their fields. */
    private static Set<Map.Entry<String, JsonNode>> fieldsIn(JsonNode json, Descriptor type) {
        return type.getFile().getPackage().equals("google.protobuf") ? Set.of() : json.properties();
    }

    private static Optional<FieldDescriptor> fieldNamed(String name, Descriptor type) {
        return Optional.ofNullable(type.findFieldByName(name))
                .or(() -> type.getFields().stream()
                        .filter(each -> each.getJsonName().equals(name))
                        .findFirst());
    }

    private void merge(JsonNode json, Message.Builder record) throws InvalidProtocolBufferException {
        JsonFormat.parser().usingTypeRegistry(types).merge(json.toString(), record);
    }

    /** The library does not say which field it has refused, so each is tried alone. */
    private UnfitRecordException locate(
            JsonNode json, Descriptor type, String path, InvalidProtocolBufferException cause) {
        for (Map.Entry<String, JsonNode> given : fieldsIn(json, type)) {
            String inner = UnfitRecordException.pathOf(path, given.getKey());
            Optional<FieldDescriptor> field = fieldNamed(given.getKey(), type);
            if (field.isEmpty()) {
                return UnfitRecordException.at(inner, "is not in the schema");
            }
            Optional<InvalidProtocolBufferException> fault =
                    faultOf(JsonNodeFactory.instance.objectNode().set(given.getKey(), given.getValue()), type);
            if (fault.isPresent()) {
                return locateIn(given.getValue(), field.get(), inner, fault.get());
            }
        }
        return unfit(path, cause);
    }

    private UnfitRecordException locateIn(
            JsonNode json, FieldDescriptor field, String path, InvalidProtocolBufferException cause) {
        if (field.getType() != FieldDescriptor.Type.MESSAGE || field.isMapField()) {
            return unfit(path, cause);
        } else if (!field.isRepeated()) {
            return locate(json, field.getMessageType(), path, cause);
        }
        for (int index = 0; json.isArray() && index < json.size(); index++) {
            Optional<InvalidProtocolBufferException> fault = faultOf(json.get(index), field.getMessageType());
            if (fault.isPresent()) {
                return locate(json.get(index), field.getMessageType(), path + "[" + index + "]", fault.get());
            }
        }
        return unfit(path, cause);
    }

    private Optional<InvalidProtocolBufferException> faultOf(JsonNode json, Descriptor type) {
        try {
            merge(json, DynamicMessage.newBuilder(type));
            return Optional.empty();
        } catch (InvalidProtocolBufferException unfit) {
            return Optional.of(unfit);
        }
    }

    private static UnfitRecordException unfit(String path, InvalidProtocolBufferException cause) {
        return UnfitRecordException.at(
                path, "does not fit: " + String.valueOf(cause.getMessage()).replaceFirst("\\.$", ""));
    }
}
