package barnabas.format;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Walks through a Protobuf record BEFORE the library parses it (rule R21). Two bytes of a record can become hundreds on the
 * heap, and the library has no limit for an {@code Any} within an {@code Any}. In proto2, it would also replace what is not UTF-8.
 */
final class ProtobufRecordSize {
    /** About 8 MiB of the heap. */
    private static final int WEIGHT_MAX = 400_000;

    /** A number in a packed field has the weight 1. */
    private static final int WEIGHT_OF_FIELD = 5;

    private static final int BYTES_PER_WEIGHT = 20;

    private final TypeRegistry types;
    private long weight;

    ProtobufRecordSize(TypeRegistry types) {
        this.types = types;
    }

    void requireWithinLimits(Descriptor type, ByteBuffer record) throws IOException {
        walk(type, UnsafeByteOperations.unsafeWrap(record), 1);
    }

    private void walk(Descriptor type, ByteString message, int depth) throws IOException {
        if (depth > JsonText.NESTING_MAX) {
            throw new UnfitRecordException(JsonOutput.TOO_DEEP);
        }
        addMessage(type);
        CodedInputStream fields = message.newCodedInput();
        fields.enableAliasing(true);
        // The library merges the occurrences of a message, so the type of an Any and its value can come apart.
        Map<FieldDescriptor, ByteString> merged = new HashMap<>();
        for (int tag = fields.readTag(); tag != 0; tag = fields.readTag()) {
            add(WEIGHT_OF_FIELD);
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_START_GROUP) {
                throw new UnfitRecordException("it has a group");
            } else if (field == null || WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                fields.skipField(tag);
            } else if (field.getType() == FieldDescriptor.Type.MESSAGE && field.isRepeated()) {
                walk(field.getMessageType(), fields.readBytes(), depth + 1);
            } else if (field.getType() == FieldDescriptor.Type.MESSAGE) {
                merged.merge(field, fields.readBytes(), this::concatenate);
            } else if (field.getType() == FieldDescriptor.Type.STRING) {
                if (!fields.readBytes().isValidUtf8()) {
                    throw UnfitRecordException.at(field.getFullName(), "has a string that is not UTF-8");
                }
            } else {
                int bytes = fields.readBytes().size();
                add(field.isPackable() ? bytes / bytesOfNumber(field) : 0);
            }
        }
        for (Map.Entry<FieldDescriptor, ByteString> inner : merged.entrySet()) {
            walk(inner.getKey().getMessageType(), inner.getValue(), depth + 1);
        }
        if (type.getFullName().equals(ProtobufFiles.ANY)) {
            Any any = Any.parseFrom(message);
            // Each level of Any gets its own copy of the bytes.
            add(message.size() / BYTES_PER_WEIGHT);
            Descriptor held = ProtobufFiles.heldByAny(any.getTypeUrl(), types);
            if (held != null) {
                walk(held, any.getValue(), depth + 1);
            }
        }
    }

    /** Each message has a slot for each of its oneofs. */
    void addMessage(Descriptor type) {
        add(WEIGHT_OF_FIELD + type.toProto().getOneofDeclCount());
    }

    private ByteString concatenate(ByteString first, ByteString second) {
        add(((long) first.size() + second.size()) / BYTES_PER_WEIGHT);
        return first.concat(second);
    }

    private static int bytesOfNumber(FieldDescriptor field) {
        return switch (field.getLiteType().getWireType()) {
            case WireFormat.WIRETYPE_FIXED64 -> Long.BYTES;
            case WireFormat.WIRETYPE_FIXED32 -> Integer.BYTES;
            default -> 1;
        };
    }

    private void add(long more) {
        weight += more;
        if (weight > WEIGHT_MAX) {
            throw new UnfitRecordException("it has too many fields");
        }
    }
}
