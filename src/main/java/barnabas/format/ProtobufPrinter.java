package barnabas.format;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Prints a linked Protobuf file as text, with the full names of all types. Files with the same print are the same schema
 * (rule R11), so the layout must not change between releases.
 */
final class ProtobufPrinter {
    private final FileDescriptor file;
    private final boolean sorts;
    private final ProtobufOptions options;
    private final StringBuilder text = new StringBuilder();
    private int depth;

    private ProtobufPrinter(FileDescriptor file, boolean sorts) {
        this.file = file;
        this.sorts = sorts;
        this.options = new ProtobufOptions(file);
    }

    /** Keeps the order of all declarations of one kind. */
    static String print(FileDescriptor file) {
        return new ProtobufPrinter(file, false).file();
    }

    /** Rule R12: sorts imports and fields. Each message keeps its position. */
    static String printNormalForm(FileDescriptor file) {
        return new ProtobufPrinter(file, true).file();
    }

    static boolean isProto3(FileDescriptor file) {
        return file.toProto().getSyntax().equals("proto3");
    }

    private String file() {
        FileDescriptorProto proto = file.toProto();
        line("syntax = \"" + (isProto3(file) ? "proto3" : "proto2") + "\";");
        if (!file.getPackage().isEmpty()) {
            line("package " + file.getPackage() + ";");
        }
        // Wire has a list for each kind of import, so their order among each other is not known for a text.
        Set<Integer> publicImports = Set.copyOf(proto.getPublicDependencyList());
        Set<Integer> weakImports = Set.copyOf(proto.getWeakDependencyList());
        IntStream.range(0, proto.getDependencyCount())
                .mapToObj(index -> "import "
                        + (publicImports.contains(index) ? "public " : weakImports.contains(index) ? "weak " : "")
                        + ProtobufOptions.quote(proto.getDependency(index)) + ";")
                .sorted(Comparator.comparing(line -> sorts ? line : line.substring(0, line.indexOf('"'))))
                .forEach(this::line);
        optionLines(proto.getOptions());
        file.getMessageTypes().forEach(this::message);
        file.getEnumTypes().forEach(this::enumeration);
        file.getExtensions().forEach(this::extension);
        file.getServices().forEach(this::service);
        return text.toString();
    }

    private void message(Descriptor message) {
        DescriptorProto proto = message.toProto();
        block("message " + message.getName(), () -> {
            optionLines(proto.getOptions());
            fieldsAndMessages(message);
            message.getEnumTypes().forEach(this::enumeration);
            message.getExtensions().forEach(this::extension);
            proto.getExtensionRangeList()
                    .forEach(range -> line("extensions " + range(range.getStart(), range.getEnd() - 1)));
            proto.getReservedRangeList()
                    .forEach(range -> line("reserved " + range(range.getStart(), range.getEnd() - 1)));
            reservedNames(proto.getReservedNameList());
        });
    }

    /**
     * Each map has a message for its entries, which counts in the positions of the other messages. So a map is printed behind
     * the messages that precede the next entry.
     */
    private void fieldsAndMessages(Descriptor message) {
        Set<Descriptor> entries = message.getFields().stream()
                .filter(ProtobufPrinter::isMap)
                .map(FieldDescriptor::getMessageType)
                .collect(Collectors.toSet());
        Deque<Descriptor> nested = new ArrayDeque<>(message.getNestedTypes());
        Set<OneofDescriptor> printed = new HashSet<>();
        for (FieldDescriptor field : inOrder(message.getFields())) {
            if (isMap(field)) {
                while (!nested.isEmpty() && !entries.contains(nested.peek())) {
                    message(nested.remove());
                }
                nested.poll();
            }
            OneofDescriptor oneof = field.getRealContainingOneof();
            if (oneof == null) {
                field(field);
            } else if (printed.add(oneof)) {
                block("oneof " + oneof.getName(), () -> {
                    optionLines(oneof.toProto().getOptions());
                    inOrder(oneof.getFields()).forEach(this::field);
                });
            }
        }
        nested.stream().filter(each -> !entries.contains(each)).forEach(this::message);
    }

    private List<FieldDescriptor> inOrder(List<FieldDescriptor> fields) {
        return sorts
                ? fields.stream()
                        .sorted(Comparator.comparingInt(FieldDescriptor::getNumber))
                        .toList()
                : fields;
    }

    /** A hand-made descriptor can call any message an entry. */
    static boolean isMap(FieldDescriptor field) {
        return field.isMapField() && field.getMessageType().getFields().size() == 2;
    }

    private void field(FieldDescriptor field) {
        List<String> inBrackets = new ArrayList<>();
        if (field.hasDefaultValue()) {
            inBrackets.add("default = " + ProtobufOptions.print(field, field.getDefaultValue()));
        }
        if (!field.getJsonName().equals(ProtobufText.jsonNameOf(field.getName()))) {
            inBrackets.add("json_name = " + ProtobufOptions.quote(field.getJsonName()));
        }
        inBrackets.addAll(options.print(field.toProto().getOptions()));
        line(labelOf(field) + typeOf(field) + " " + field.getName() + " = " + field.getNumber() + brackets(inBrackets));
    }

    private String labelOf(FieldDescriptor field) {
        if (isMap(field) || field.getRealContainingOneof() != null) {
            return "";
        } else if (field.isRepeated() || field.isRequired()) {
            return field.isRepeated() ? "repeated " : "required ";
        }
        return !isProto3(file) || field.toProto().getProto3Optional() ? "optional " : "";
    }

    /** The type as a schema names it, such as {@code int32}, {@code .shop.Order} or {@code map<string, int32>}. */
    static String typeOf(FieldDescriptor field) {
        if (!isMap(field)) {
            return nameOfType(field);
        }
        return field.getMessageType().getFields().stream()
                .map(ProtobufPrinter::nameOfType)
                .collect(Collectors.joining(", ", "map<", ">"));
    }

    /** The same, but for a map the name of its entry. */
    static String nameOfType(FieldDescriptor field) {
        return switch (field.getType()) {
            case MESSAGE -> "." + field.getMessageType().getFullName();
            case ENUM -> "." + field.getEnumType().getFullName();
            case GROUP -> throw ProtobufFiles.invalid(ProtobufFiles.NO_GROUPS);
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    private void extension(FieldDescriptor field) {
        block("extend ." + field.getContainingType().getFullName(), () -> field(field));
    }

    private void enumeration(EnumDescriptor type) {
        EnumDescriptorProto proto = type.toProto();
        block("enum " + type.getName(), () -> {
            optionLines(proto.getOptions());
            proto.getValueList()
                    .forEach(value -> line(
                            value.getName() + " = " + value.getNumber() + brackets(options.print(value.getOptions()))));
            proto.getReservedRangeList().forEach(range -> line("reserved " + range(range.getStart(), range.getEnd())));
            reservedNames(proto.getReservedNameList());
        });
    }

    private void service(ServiceDescriptor service) {
        block("service " + service.getName(), () -> {
            optionLines(service.toProto().getOptions());
            for (MethodDescriptor method : service.getMethods()) {
                block(
                        "rpc " + method.getName() + argument(method.isClientStreaming(), method.getInputType())
                                + " returns " + argument(method.isServerStreaming(), method.getOutputType()),
                        () -> optionLines(method.toProto().getOptions()));
            }
        });
    }

    private static String argument(boolean isStream, Descriptor type) {
        return (isStream ? "(stream ." : "(.") + type.getFullName() + ")";
    }

    private static String range(int first, int last) {
        return first + (last == first ? "" : " to " + (last >= ProtobufValidity.NUMBER_MAX ? "max" : last)) + ";";
    }

    private void reservedNames(List<String> names) {
        names.forEach(name -> line("reserved " + ProtobufOptions.quote(name) + ";"));
    }

    private static String brackets(List<String> options) {
        return options.isEmpty() ? ";" : " [" + String.join(", ", options) + "];";
    }

    private void optionLines(Message ofDeclaration) {
        options.print(ofDeclaration).forEach(option -> line("option " + option + ";"));
    }

    private void block(String head, Runnable content) {
        text.append(depth == 0 ? "\n" : "");
        line(head + " {");
        depth++;
        content.run();
        depth--;
        line("}");
    }

    private void line(String line) {
        text.append("  ".repeat(depth)).append(line).append('\n');
        ProtobufLimits.requirePrintable(text.length());
    }
}
