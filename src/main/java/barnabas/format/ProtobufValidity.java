package barnabas.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds what {@code protoc} refuses although Java's library links it. Clients in other languages could not load such a schema. */
final class ProtobufValidity {
    static final int NUMBER_MAX = (1 << 29) - 1;

    /** Protobuf keeps these numbers for itself. */
    private static final int FIRST_INTERNAL = 19_000;

    private static final int LAST_INTERNAL = 19_999;

    private static final Set<FieldDescriptor.JavaType> KEYS_OF_MAPS = Set.of(
            FieldDescriptor.JavaType.INT,
            FieldDescriptor.JavaType.LONG,
            FieldDescriptor.JavaType.BOOLEAN,
            FieldDescriptor.JavaType.STRING);

    private ProtobufValidity() {}

    /** Throws a {@link SchemaRefusal} that names the declaration. */
    static void require(FileDescriptor file) {
        requireValid(file.getEnumTypes());
        for (Descriptor message : ProtobufFiles.messagesOf(file)) {
            requireValid(message.getEnumTypes());
            message.getFields().forEach(ProtobufValidity::requireValid);
            requireNoneReserved(message);
        }
    }

    /** The library's own checks search all that is reserved for each field. */
    private static void requireNoneReserved(Descriptor message) {
        NavigableMap<Integer, FieldDescriptor> byNumber = new TreeMap<>();
        message.getFields().forEach(field -> byNumber.put(field.getNumber(), field));
        Stream<FieldDescriptor> withNumber = message.toProto().getReservedRangeList().stream()
                .flatMap(range -> Stream.ofNullable(byNumber.ceilingEntry(range.getStart()))
                        .filter(next -> next.getKey() < range.getEnd())
                        .map(Map.Entry::getValue));
        Stream<FieldDescriptor> withName = message.toProto().getReservedNameList().stream()
                .flatMap(name -> Stream.ofNullable(message.findFieldByName(name)));
        Stream.concat(withNumber, withName)
                .forEach(field -> refuseIf(true, field, "has a number or a name that is reserved"));
    }

    private static void requireValid(FieldDescriptor field) {
        int number = field.getNumber();
        refuseIf(
                number > NUMBER_MAX || (number >= FIRST_INTERNAL && number <= LAST_INTERNAL),
                field,
                "has a number that Protobuf does not allow");
        refuseIf(
                field.hasDefaultValue() && ProtobufPrinter.isProto3(field.getFile()),
                field,
                "has a default, which proto3 does not allow");
        refuseIf(
                ProtobufPrinter.isMap(field)
                        && !KEYS_OF_MAPS.contains(
                                field.getMessageType().getFields().get(0).getJavaType()),
                field,
                "is a map whose keys are no integers, strings or booleans");
    }

    /** The names of values belong to the scope around their enum, as in C++. */
    private static void requireValid(List<EnumDescriptor> ofOneScope) {
        Set<String> names = new HashSet<>();
        for (EnumDescriptor type : ofOneScope) {
            requireValid(type);
            type.getValues()
                    .forEach(value -> refuseIf(
                            !names.add(value.getName()),
                            value,
                            "has the name of a value of another enum in the same scope"));
        }
    }

    private static void requireValid(EnumDescriptor type) {
        List<EnumValueDescriptor> values = type.getValues();
        refuseIf(
                ProtobufPrinter.isProto3(type.getFile()) && values.get(0).getNumber() != 0,
                type,
                "has to begin with the value 0 in proto3");
        refuseIf(
                !type.toProto().getOptions().getAllowAlias()
                        && values.stream()
                                        .map(EnumValueDescriptor::getNumber)
                                        .distinct()
                                        .count()
                                < values.size(),
                type,
                "has a number twice, and lacks the option allow_alias");
    }

    private static void refuseIf(boolean isWrong, GenericDescriptor declaration, String fault) {
        if (isWrong) {
            throw ProtobufFiles.invalid(declaration.getFullName() + " " + fault);
        }
    }
}
