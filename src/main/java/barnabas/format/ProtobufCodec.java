package barnabas.format;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.util.JsonFormat;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/** Converts Protobuf records, with Protobuf's own mapping to JSON. Fields have the names of the schema. */
final class ProtobufCodec implements RecordCodec {
    private final FileDescriptor file;

    /** The messages that a {@code google.protobuf.Any} can hold. */
    private final TypeRegistry types;

    ProtobufCodec(FileDescriptor file) {
        this.file = file;
        TypeRegistry.Builder all = TypeRegistry.newBuilder();
        ProtobufFiles.withImports(file).forEach(each -> all.add(each.getMessageTypes()));
        this.types = all.build();
    }

    @Override
    public void decode(ByteBuffer indexes, ByteBuffer payload, JsonGenerator json) throws IOException {
        Descriptor type = readIndexes(indexes);
        new ProtobufRecordSize(types).requireWithinLimits(type, payload.duplicate());
        Message record = parse(type, payload);
        requireAllKnown(record, FieldPath.TOP);
        LimitedText printed = ((LimitedText) json.getOutputTarget()).emptyWithSameLimit();
        JsonFormat.printer()
                .usingTypeRegistry(types)
                .preservingProtoFieldNames()
                .omittingInsignificantWhitespace()
                .appendTo(record, printed);
        // The library escapes characters such as < and =, which a search would then miss.
        JsonOutput.copy(new StringReader(printed.toString()), json);
    }

    /** The JSON would lack extensions, fields that the schema does not have, and unknown values of proto2's enums. */
    private void requireAllKnown(Message message, FieldPath path) throws IOException {
        Descriptor type = message.getDescriptorForType();
        if (!message.getUnknownFields().isEmpty()) {
            int number = Collections.min(message.getUnknownFields().asMap().keySet());
            FieldDescriptor field = type.findFieldByNumber(number);
            throw field == null
                    ? path.fault("has a field with the number " + number + ", which "
                            + (type.isExtensionNumber(number) ? "is an extension" : "is not in the schema"))
                    : path.field(field.getName()).fault("has a value that its type does not have");
        }
        if (type.getFullName().equals(ProtobufFiles.ANY)) {
            Descriptor held = ProtobufFiles.heldByAny((String) message.getField(type.findFieldByNumber(1)), types);
            if (held != null) {
                requireAllKnown(
                        parse(held, ((ByteString) message.getField(type.findFieldByNumber(2))).asReadOnlyByteBuffer()),
                        path);
            }
        }
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            for (Object value : field.getValue() instanceof List<?> repeated ? repeated : List.of(field.getValue())) {
                if (value instanceof Message inner) {
                    requireAllKnown(inner, path.field(field.getKey().getName()));
                }
            }
        }
    }

    private static Message parse(Descriptor type, ByteBuffer payload) throws IOException {
        return DynamicMessage.parseFrom(type, CodedInputStream.newInstance(payload));
    }

    /** The number of indexes, and the position of the message on each level. No index stands for the first message. */
    private Descriptor readIndexes(ByteBuffer indexes) {
        int count = ByteUtils.readVarint(indexes);
        Descriptor message = at(file.getMessageTypes(), count == 0 ? 0 : ByteUtils.readVarint(indexes));
        for (int level = 1; level < count; level++) {
            message = at(message.getNestedTypes(), ByteUtils.readVarint(indexes));
        }
        return message;
    }

    private static Descriptor at(List<Descriptor> messages, int index) {
        if (index < 0 || index >= messages.size()) {
            throw new UnfitRecordException("the schema has no message at the position " + index);
        }
        // Python counts the entries of maps among the nested messages, and JavaScript does not. No record is an entry.
        return ProtobufFiles.isEntryOfMap(messages.get(index))
                ? at(
                        messages.stream()
                                .filter(each -> !ProtobufFiles.isEntryOfMap(each))
                                .toList(),
                        index)
                : messages.get(index);
    }

    @Override
    public void encode(ExactJson json, @Nullable String message, OutputStream bytes) throws IOException {
        Descriptor type = message == null ? at(file.getMessageTypes(), 0) : named(message);
        Message record = new JsonToProtobuf(types).convert(json.tree(), type);
        writeIndexes(type, new DataOutputStream(bytes));
        record.writeTo(bytes);
    }

    private Descriptor named(String name) {
        List<Descriptor> messages = ProtobufFiles.messagesOf(file).stream()
                .filter(each -> !ProtobufFiles.isEntryOfMap(each))
                .toList();
        return messages.stream()
                .filter(each ->
                        each.getFullName().equals(name) || each.getFullName().equals(file.getPackage() + "." + name))
                .findFirst()
                .orElseThrow(() -> new UnfitRecordException("the schema has no message '" + name + "', only "
                        + messages.stream().map(Descriptor::getFullName).toList()));
    }

    private static void writeIndexes(Descriptor type, DataOutputStream bytes) throws IOException {
        Deque<Integer> indexes = new ArrayDeque<>();
        for (Descriptor level = type; level != null; level = level.getContainingType()) {
            indexes.addFirst(level.getIndex());
        }
        if (indexes.size() > 1 || type.getIndex() > 0) {
            ByteUtils.writeVarint(indexes.size(), bytes);
        }
        for (int index : indexes) {
            ByteUtils.writeVarint(index, bytes);
        }
    }
}
