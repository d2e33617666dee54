package barnabas.format;

import barnabas.schema.SchemaError;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Says why a reader's Protobuf file cannot read the records of a writer's. It matches messages by name, and fields by number (rule R16). */
final class ProtobufComparison {
    private record Pair(Descriptor read, Descriptor written) {}

    private static final int STEPS_MAX = 100_000;

    private final List<String> causes = new ArrayList<>();

    /** A field can have a message of an imported file, which may have changed too. */
    private final Deque<Pair> uncompared = new ArrayDeque<>();

    private final Set<Pair> seen = new HashSet<>();
    private int steps;

    private ProtobufComparison() {}

    static List<String> causes(FileDescriptor reader, FileDescriptor writer) {
        if (!reader.getPackage().equals(writer.getPackage())) {
            return List.of("the package is '" + reader.getPackage() + "', and those records have '"
                    + writer.getPackage() + "'");
        }
        return new ProtobufComparison().compare(reader, writer);
    }

    private List<String> compare(FileDescriptor reader, FileDescriptor writer) {
        Map<String, Descriptor> known = ProtobufFiles.messagesOf(reader).stream()
                .collect(Collectors.toMap(Descriptor::getFullName, message -> message));
        for (Descriptor written : ProtobufFiles.messagesOf(writer)) {
            Descriptor read = known.get(written.getFullName());
            if (ProtobufFiles.isEntryOfMap(written)) {
                continue; // An entry has the name of its field, which may change.
            }
            if (read == null) {
                causes.add("the message " + written.getFullName() + " of those records is missing");
            } else {
                compareLater(read, written);
            }
        }
        compareExtensions(reader, writer);
        while (!uncompared.isEmpty() && causes.size() < SchemaAnalyser.INCOMPATIBILITIES_MAX) {
            Pair pair = uncompared.remove();
            compareFields(pair.read(), pair.written());
            compareOneofs(pair.read(), pair.written());
        }
        return causes;
    }

    private void compareExtensions(FileDescriptor reader, FileDescriptor writer) {
        Map<String, FieldDescriptor> known = new HashMap<>();
        ProtobufFiles.extensionsOf(reader).forEach(read -> known.put(placeOf(read), read));
        for (FieldDescriptor written : ProtobufFiles.extensionsOf(writer)) {
            FieldDescriptor read = known.get(placeOf(written));
            if (read != null) {
                compareTypes(read, written);
            }
        }
    }

    private static String placeOf(FieldDescriptor extension) {
        return extension.getContainingType().getFullName() + " " + extension.getNumber();
    }

    private void compareLater(Descriptor read, Descriptor written) {
        Pair pair = new Pair(read, written);
        if (seen.add(pair)) {
            steps += 1 + read.toProto().getFieldCount() + written.toProto().getFieldCount();
            if (steps > STEPS_MAX) {
                throw SchemaError.TOO_LARGE.because("Comparing the schemas takes more than " + STEPS_MAX + " steps.");
            }
            uncompared.add(pair);
        }
    }

    private void compareFields(Descriptor reader, Descriptor writer) {
        for (FieldDescriptor read : reader.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(read.getNumber());
            if (read.isRequired() && (written == null || !written.isRequired())) {
                causes.add(describe(read) + " is required, but those records can lack it");
            } else if (written != null) {
                compareTypes(read, written);
            }
        }
        writer.getFields().stream()
                .filter(written -> written.isRequired() && reader.findFieldByNumber(written.getNumber()) == null)
                .forEach(written -> causes.add(describe(written) + " is required in those records, and is missing"));
    }

    private void compareTypes(FieldDescriptor read, FieldDescriptor written) {
        if (!encodingOf(read).equals(encodingOf(written))) {
            causes.add(
                    describe(read) + " has the type " + nameOf(read) + ", and those records have " + nameOf(written));
        } else if (read.getType() == FieldDescriptor.Type.MESSAGE) {
            compareLater(read.getMessageType(), written.getMessageType());
        } else if (read.isRepeated() != written.isRepeated()
                && read.getLiteType().isPackable()) {
            causes.add(describe(read)
                    + (read.isRepeated()
                            ? " is repeated, but not in those records"
                            : " is not repeated, but is in those records"));
        }
    }

    /** Types with the same result can replace each other. */
    private static String encodingOf(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, INT64, UINT32, UINT64, BOOL, ENUM -> "varint";
            case SINT32, SINT64 -> "zigzag";
            case FIXED32, SFIXED32 -> "fixed32";
            case FIXED64, SFIXED64 -> "fixed64";
            case STRING, BYTES -> "bytes";
            case MESSAGE -> field.isMapField() ? "map" : ProtobufPrinter.typeOf(field);
            case FLOAT, DOUBLE, GROUP -> ProtobufPrinter.typeOf(field);
        };
    }

    /** A reader keeps only the last field of a oneof that a record has. */
    private void compareOneofs(Descriptor reader, Descriptor writer) {
        Map<String, OneofDescriptor> oneofs = new HashMap<>();
        for (OneofDescriptor oneof : reader.getRealOneofs()) {
            oneofs.put(oneof.getName(), oneof);
            List<FieldDescriptor> written = oneof.getFields().stream()
                    .map(field -> writer.findFieldByNumber(field.getNumber()))
                    .filter(Objects::nonNull)
                    .toList();
            written.stream()
                    .skip(1)
                    .filter(other -> other.getRealContainingOneof() == null
                            || !other.getRealContainingOneof()
                                    .equals(written.get(0).getRealContainingOneof()))
                    .findFirst()
                    .ifPresent(other -> causes.add(describe(other) + " is in the oneof '" + oneof.getName() + "' with '"
                            + written.get(0).getName() + "', but those records can have both"));
        }
        for (FieldDescriptor written : writer.getFields()) {
            OneofDescriptor before = written.getRealContainingOneof();
            OneofDescriptor oneof = before == null ? null : oneofs.get(before.getName());
            FieldDescriptor read = reader.findFieldByNumber(written.getNumber());
            if (oneof != null && (read == null || !oneof.equals(read.getRealContainingOneof()))) {
                causes.add(describe(written) + " of those records is missing in the oneof '" + oneof.getName() + "'");
            }
        }
    }

    private static String nameOf(FieldDescriptor field) {
        return ProtobufPrinter.typeOf(field).replaceFirst("^\\.", "");
    }

    private static String describe(FieldDescriptor field) {
        return "the field '" + field.getName() + "' (number " + field.getNumber() + ") of "
                + field.getContainingType().getFullName();
    }
}
