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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;

/** Encodes one Protobuf message with the library's parser of JSON. This class finds the field of each fault. */
final class JsonToProtobuf {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Each level takes several attempts with all that it contains. */
    private static final int LEVELS_SEARCHED_MAX = 8;

    private final TypeRegistry types;
    private final ProtobufJsonCheck check;
    private int levelsSearched;

    JsonToProtobuf(TypeRegistry types) {
        this.types = types;
        this.check = new ProtobufJsonCheck(types);
    }

    Message convert(JsonNode given, Descriptor type) {
        JsonNode json = check.check(given, type, FieldPath.TOP);
        DynamicMessage.Builder record;
        try {
            record = parse(json, type);
        } catch (InvalidProtocolBufferException unfit) {
            throw locate(json, type, FieldPath.TOP)
                    .fault("does not fit: " + String.valueOf(unfit.getMessage()).replaceFirst("\\.$", ""));
        }
        if (!record.isInitialized()) {
            throw UnfitRecordException.at(record.findInitializationErrors().get(0), "is required, but missing");
        }
        return record.build();
    }

    private DynamicMessage.Builder parse(JsonNode json, Descriptor type) throws InvalidProtocolBufferException {
        DynamicMessage.Builder record = DynamicMessage.newBuilder(type);
        JsonFormat.parser().usingTypeRegistry(types).merge(json.toString(), record);
        return record;
    }

    /** The library ends at the first fault, and does not say where that is. Returns its path. */
    private FieldPath locate(JsonNode json, Descriptor type, FieldPath path) {
        if (ProtobufJsonCheck.hasOwnJson(type) || !json.isObject() || ++levelsSearched > LEVELS_SEARCHED_MAX) {
            return path;
        }
        List<Map.Entry<String, JsonNode>> fields = List.copyOf(json.properties());
        int unfit = firstUnfit(fields.size(), type, count -> {
            ObjectNode first = NODES.objectNode();
            fields.subList(0, count).forEach(each -> first.set(each.getKey(), each.getValue()));
            return first;
        });
        if (unfit == fields.size()) {
            return path;
        }
        String name = fields.get(unfit).getKey();
        JsonNode value = fields.get(unfit).getValue();
        FieldPath inner = path.field(name);
        FieldDescriptor field = Objects.requireNonNull(check.fieldNamed(name, type));
        if (field.getType() != FieldDescriptor.Type.MESSAGE || field.isMapField()) {
            return inner;
        } else if (!field.isRepeated()) {
            return locate(value, field.getMessageType(), inner);
        }
        List<JsonNode> items = value.isArray() ? value.valueStream().toList() : List.of();
        int index = firstUnfit(
                items.size(),
                type,
                count -> NODES.objectNode().set(name, NODES.arrayNode().addAll(items.subList(0, count))));
        return index == items.size() ? inner : locate(items.get(index), field.getMessageType(), inner.item(index));
    }

    /** A binary search among some parts, of which {@code first} makes a message. Returns their number if all fit. */
    private int firstUnfit(int parts, Descriptor type, IntFunction<JsonNode> first) {
        int fitting = 0;
        for (int unfit = parts + 1; unfit - fitting > 1; ) {
            int count = (fitting + unfit) / 2;
            try {
                parse(first.apply(count), type);
                fitting = count;
            } catch (InvalidProtocolBufferException refused) {
                unfit = count;
            }
        }
        return fitting;
    }
}
