package barnabas.format;

import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads and prints the options in a linked file. Custom options are extensions, of that file or of one that it imports. */
final class ProtobufOptions {
    static final String OPTIONS = "options";
    static final String UNINTERPRETED = "uninterpreted_option";

    private static final TextFormat.Printer PRINTER =
            TextFormat.printer().escapingNonAscii(false).emittingSingleLine(true);

    private final ExtensionRegistry extensions = ExtensionRegistry.newInstance();
    private @Nullable String firstFault;

    ProtobufOptions(FileDescriptor file) {
        for (FileDescriptor each : ProtobufFiles.withImports(file)) {
            ProtobufFiles.extensionsOf(each).forEach(this::add);
        }
    }

    private void add(FieldDescriptor extension) {
        if (extension.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            extensions.add(extension, DynamicMessage.getDefaultInstance(extension.getMessageType()));
        } else {
            extensions.add(extension);
        }
    }

    /**
     * Replaces what {@link WrittenOptions} has put into a declaration. An option that cannot be interpreted is left out,
     * because other registries accept it, and no record depends on it.
     *
     * @param scope the full name from which the names of custom options are looked up
     */
    <B extends Message.Builder> B interpretIn(B declaration, String scope) {
        FieldDescriptor field = declaration.getDescriptorForType().findFieldByName(OPTIONS);
        Message written = (Message) declaration.getField(field);
        FieldDescriptor uninterpreted = written.getDescriptorForType().findFieldByName(UNINTERPRETED);
        if (written.getRepeatedFieldCount(uninterpreted) > 0) {
            Message.Builder options = written.toBuilder().clearField(uninterpreted);
            for (Object option : (List<?>) written.getField(uninterpreted)) {
                merge((UninterpretedOption) option, scope, options);
            }
            declaration.setField(field, options.buildPartial());
        }
        return declaration;
    }

    private void merge(UninterpretedOption option, String scope, Message.Builder options) {
        String text = option.getNameList().stream()
                        .map(part -> part.getIsExtension()
                                ? "[" + fullName(part.getNamePart(), scope) + "]"
                                : part.getNamePart())
                        .collect(Collectors.joining(" { "))
                + ": " + option.getAggregateValue() + " }".repeat(Math.max(0, option.getNameCount() - 1));
        DynamicMessage.Builder one = DynamicMessage.newBuilder(options.getDescriptorForType());
        try {
            TextFormat.merge(text, extensions, one);
            options.mergeFrom(one.buildPartial().toByteString());
        } catch (IOException invalid) {
            firstFault = Objects.requireNonNullElse(
                    firstFault, "the option '" + text + "' of '" + scope + "' is unknown or has a wrong value");
        }
    }

    /** As for types, the innermost scope is searched first. */
    private String fullName(String name, String scope) {
        if (name.startsWith(".")) {
            return name.substring(1);
        }
        for (int end = scope.length(); end > 0; end = scope.lastIndexOf('.', end - 1)) {
            String candidate = scope.substring(0, end) + "." + name;
            if (extensions.findImmutableExtensionByName(candidate) != null) {
                return candidate;
            }
        }
        return name;
    }

    /** What was wrong with the first option that was left out. */
    Optional<String> firstFault() {
        return Optional.ofNullable(firstFault);
    }

    /** Each option as {@code name = value}, in the order of their numbers. */
    List<String> print(Message options) {
        List<String> printed = new ArrayList<>();
        long chars = 0;
        for (Map.Entry<FieldDescriptor, Object> option :
                withExtensions(options).getAllFields().entrySet()) {
            FieldDescriptor field = option.getKey();
            String name = field.isExtension() ? "(" + field.getFullName() + ")" : field.getName();
            for (Object one : field.isRepeated() ? (List<?>) option.getValue() : List.of(option.getValue())) {
                printed.add(name + " = " + print(field, one));
                chars += printed.getLast().length();
                ProtobufLimits.requirePrintable(chars);
            }
        }
        return printed;
    }

    private Message withExtensions(Message options) {
        try {
            return DynamicMessage.newBuilder(options.getDescriptorForType())
                    .mergeFrom(options.toByteString(), extensions)
                    .buildPartial();
        } catch (InvalidProtocolBufferException invalid) {
            throw ProtobufFiles.invalid("an option cannot be read: " + invalid.getMessage());
        }
    }

    /** One value of a field, as it is written in a schema. */
    static String print(FieldDescriptor field, Object value) {
        if (value instanceof String string) {
            return quote(string);
        }
        LimitedText text = new LimitedText(ProtobufLimits::requirePrintable);
        try {
            if (value instanceof Message message) {
                PRINTER.print(message, text);
                return "{ " + text.toString().strip() + " }";
            }
            PRINTER.printFieldValue(field, value, text);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        // The text format has Java's words for these numbers, and a schema has others.
        return value instanceof Number
                ? text.toString().replace("Infinity", "inf").replace("NaN", "nan")
                : text.toString();
    }

    static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.chars().forEach(character -> {
            if (character < ' ') {
                quoted.append(String.format("\\%03o", character));
            } else {
                quoted.append(character == '"' || character == '\\' ? "\\" : "").append((char) character);
            }
        });
        return quoted.append('"').toString();
    }
}
