package barnabas.format;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kotlin.ranges.IntRange;

/**
 * Turns the text of a Protobuf file into a descriptor, as {@code protoc} does before it links the file: the names of types
 * stay as they are written, and options are not interpreted yet. Wire parses the text.
 */
final class ProtobufText {
    private static final Pattern MAP = Pattern.compile("map<(?<key>[^,]+), *(?<value>.+)>");

    /** Records name a message by its position, so the order of the text has to be kept. Wire has a list for each kind. */
    private static final Comparator<Location> AS_WRITTEN =
            Comparator.comparingInt(Location::getLine).thenComparingInt(Location::getColumn);

    private static final Map<String, FieldDescriptorProto.Type> SCALARS = Arrays.stream(FieldDescriptor.Type.values())
            .filter(type -> type.getJavaType() != FieldDescriptor.JavaType.MESSAGE && type != FieldDescriptor.Type.ENUM)
            .collect(Collectors.toMap(type -> type.name().toLowerCase(Locale.ROOT), FieldDescriptor.Type::toProto));

    private final boolean isProto3;

    private ProtobufText(boolean isProto3) {
        this.isProto3 = isProto3;
    }

    /** Throws a {@link SchemaRefusal} that says what is wrong, and where. */
    static FileDescriptorProto parse(String text) {
        ProtobufLimits.requireParsable(text);
        FileDescriptorProto.Builder proto = FileDescriptorProto.newBuilder();
        String syntax = "";
        for (String piece : ProtobufTokens.inPieces(ProtobufTokens.forWire(text.replaceFirst("^\uFEFF", "")))) {
            ProtoFileElement file = parseWithWire(syntax + piece);
            new ProtobufText(file.getSyntax() == Syntax.PROTO_3).addFile(file, proto);
            syntax = file.getSyntax() == Syntax.PROTO_3 ? "syntax='proto3';" : "syntax='proto2';";
        }
        return proto.build();
    }

    private static ProtoFileElement parseWithWire(String text) {
        try {
            return ProtoParser.Companion.parse(Location.get("the schema"), text);
        } catch (RuntimeException invalid) {
            throw ProtobufFiles.invalid(String.valueOf(invalid.getMessage())
                    .replaceAll("the schema:(\\d+):(\\d+)", "line $1, column $2")
                    .replace("edition is not currently supported", ProtobufFiles.NO_EDITIONS));
        }
    }

    private void addFile(ProtoFileElement file, FileDescriptorProto.Builder proto) {
        file.getImports().forEach(name -> proto.addDependency(ProtobufTokens.decoded(name)));
        if (isProto3) {
            proto.setSyntax("proto3");
        }
        if (file.getPackageName() != null) {
            if (proto.hasPackage()) {
                throw ProtobufFiles.invalid("it has two packages");
            }
            proto.setPackage(file.getPackageName());
        }
        file.getPublicImports()
                .forEach(name -> proto.addPublicDependency(proto.getDependencyCount())
                        .addDependency(ProtobufTokens.decoded(name)));
        file.getWeakImports()
                .forEach(name -> proto.addWeakDependency(proto.getDependencyCount())
                        .addDependency(ProtobufTokens.decoded(name)));
        for (TypeElement type : file.getTypes()) {
            if (type instanceof MessageElement message) {
                proto.addMessageType(message(message));
            } else {
                proto.addEnumType(enumeration((EnumElement) type));
            }
        }
        proto.addAllExtension(extensions(file.getExtendDeclarations()));
        file.getServices().forEach(service -> proto.addService(service(service)));
        WrittenOptions.addTo(proto, file.getOptions());
    }

    private DescriptorProto message(MessageElement message) {
        if (!message.getGroups().isEmpty()
                || message.getOneOfs().stream()
                        .anyMatch(oneof -> !oneof.getGroups().isEmpty())) {
            throw ProtobufFiles.invalid(ProtobufFiles.NO_GROUPS);
        }
        DescriptorProto.Builder proto = DescriptorProto.newBuilder().setName(message.getName());
        SortedMap<Location, DescriptorProto> nested = new TreeMap<>(AS_WRITTEN);
        for (TypeElement type : message.getNestedTypes()) {
            if (type instanceof MessageElement inner) {
                nested.put(inner.getLocation(), message(inner));
            } else {
                proto.addEnumType(enumeration((EnumElement) type));
            }
        }
        addFields(message, proto, nested);
        proto.addAllNestedType(nested.values()).addAllExtension(extensions(message.getExtendDeclarations()));
        // In a message, the end of a range does not belong to it.
        for (ExtensionsElement extensions : message.getExtensions()) {
            ranges(extensions.getValues())
                    .forEach(range -> proto.addExtensionRangeBuilder()
                            .setStart(range.getFirst())
                            .setEnd(range.getLast() + 1));
        }
        for (ReservedElement reserved : message.getReserveds()) {
            ranges(reserved.getValues())
                    .forEach(range -> proto.addReservedRangeBuilder()
                            .setStart(range.getFirst())
                            .setEnd(range.getLast() + 1));
            proto.addAllReservedName(names(reserved));
        }
        return WrittenOptions.addTo(proto, message.getOptions()).build();
    }

    /** @param nested gets the entry of each map, which is a message too */
    private void addFields(
            MessageElement message, DescriptorProto.Builder proto, Map<Location, DescriptorProto> nested) {
        SortedMap<Location, FieldDescriptorProto.Builder> fields = new TreeMap<>(AS_WRITTEN);
        for (FieldElement field : message.getFields()) {
            Matcher map = MAP.matcher(field.getType());
            if (map.matches()) {
                DescriptorProto entry = entry(field.getName(), map.group("key"), map.group("value"));
                nested.put(field.getLocation(), entry);
                fields.put(
                        field.getLocation(),
                        field(field, entry.getName()).setLabel(FieldDescriptorProto.Label.LABEL_REPEATED));
            } else {
                fields.put(field.getLocation(), field(field, field.getType()));
            }
        }
        for (OneOfElement oneof : message.getOneOfs()) {
            oneof.getFields()
                    .forEach(field -> fields.put(
                            field.getLocation(),
                            field(field, field.getType()).setOneofIndex(proto.getOneofDeclCount())));
            proto.addOneofDecl(WrittenOptions.addTo(
                    OneofDescriptorProto.newBuilder().setName(oneof.getName()), oneof.getOptions()));
        }
        Set<String> names = fields.values().stream()
                .map(FieldDescriptorProto.Builder::getName)
                .collect(Collectors.toCollection(HashSet::new));
        for (FieldDescriptorProto.Builder field : fields.values()) {
            if (field.getProto3Optional()) {
                // A descriptor has such a field in a oneof of its own, which protoc names in this way.
                String name = field.getName().startsWith("_") ? field.getName() : "_" + field.getName();
                while (!names.add(name)) {
                    name = "X" + name;
                }
                field.setOneofIndex(proto.getOneofDeclCount());
                proto.addOneofDeclBuilder().setName(name);
            }
            proto.addField(field);
        }
    }

    private static DescriptorProto entry(String fieldName, String key, String value) {
        return DescriptorProto.newBuilder()
                .setName(jsonNameOf("_" + fieldName) + "Entry")
                .addField(field("key", 1, key))
                .addField(field("value", 2, value))
                .setOptions(MessageOptions.newBuilder().setMapEntry(true))
                .build();
    }

    private FieldDescriptorProto.Builder field(FieldElement field, String type) {
        FieldDescriptorProto.Builder proto = field(field.getName(), field.getTag(), type);
        if (field.getLabel() == Field.Label.REPEATED) {
            proto.setLabel(FieldDescriptorProto.Label.LABEL_REPEATED);
        } else if (field.getLabel() == Field.Label.REQUIRED) {
            proto.setLabel(FieldDescriptorProto.Label.LABEL_REQUIRED);
        } else if (field.getLabel() == Field.Label.OPTIONAL && isProto3) {
            proto.setProto3Optional(true);
        }
        String byDefault = field.getDefaultValue();
        if (byDefault != null) {
            proto.setDefaultValue(
                    type.equals("bytes") ? ProtobufTokens.escaped(byDefault) : ProtobufTokens.decoded(byDefault));
        }
        if (field.getJsonName() != null) {
            proto.setJsonName(ProtobufTokens.decoded(field.getJsonName()));
        }
        return WrittenOptions.addTo(proto, field.getOptions());
    }

    private static FieldDescriptorProto.Builder field(String name, int number, String type) {
        FieldDescriptorProto.Builder proto = FieldDescriptorProto.newBuilder()
                .setName(name)
                .setNumber(number)
                .setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL)
                .setJsonName(jsonNameOf(name));
        return SCALARS.containsKey(type) ? proto.setType(SCALARS.get(type)) : proto.setTypeName(type);
    }

    /** The name that a field has in JSON unless the schema gives another: {@code order_id} becomes {@code orderId}. */
    static String jsonNameOf(String name) {
        StringBuilder json = new StringBuilder();
        for (int at = 0; at < name.length(); at++) {
            char letter = name.charAt(at);
            if (letter != '_') {
                json.append(at > 0 && name.charAt(at - 1) == '_' ? Character.toUpperCase(letter) : letter);
            }
        }
        return json.toString();
    }

    private List<FieldDescriptorProto> extensions(List<ExtendElement> blocks) {
        return blocks.stream()
                .flatMap(block -> block.getFields().stream()
                        .map(field -> field(field, field.getType())
                                .setExtendee(block.getName())
                                .build()))
                .toList();
    }

    private static EnumDescriptorProto enumeration(EnumElement type) {
        EnumDescriptorProto.Builder proto = EnumDescriptorProto.newBuilder().setName(type.getName());
        type.getConstants()
                .forEach(value -> proto.addValue(WrittenOptions.addTo(
                        EnumValueDescriptorProto.newBuilder()
                                .setName(value.getName())
                                .setNumber(value.getTag()),
                        value.getOptions())));
        for (ReservedElement reserved : type.getReserveds()) {
            ranges(reserved.getValues())
                    .forEach(range -> proto.addReservedRangeBuilder()
                            .setStart(range.getFirst())
                            .setEnd(range.getLast()));
            proto.addAllReservedName(names(reserved));
        }
        return WrittenOptions.addTo(proto, type.getOptions()).build();
    }

    private static Stream<IntRange> ranges(List<Object> values) {
        return values.stream()
                .filter(value -> !(value instanceof String))
                .map(value -> value instanceof Integer number ? new IntRange(number, number) : (IntRange) value);
    }

    private static List<String> names(ReservedElement reserved) {
        return reserved.getValues().stream()
                .filter(String.class::isInstance)
                .map(name -> ProtobufTokens.decoded((String) name))
                .toList();
    }

    private static ServiceDescriptorProto service(ServiceElement service) {
        ServiceDescriptorProto.Builder proto =
                ServiceDescriptorProto.newBuilder().setName(service.getName());
        service.getRpcs()
                .forEach(rpc -> proto.addMethod(WrittenOptions.addTo(
                        MethodDescriptorProto.newBuilder()
                                .setName(rpc.getName())
                                .setInputType(rpc.getRequestType())
                                .setOutputType(rpc.getResponseType())
                                .setClientStreaming(rpc.getRequestStreaming())
                                .setServerStreaming(rpc.getResponseStreaming()),
                        rpc.getOptions())));
        return WrittenOptions.addTo(proto, service.getOptions()).build();
    }
}
