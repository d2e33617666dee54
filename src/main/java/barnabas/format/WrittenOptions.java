package barnabas.format;

import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.squareup.wire.schema.internal.parser.OptionElement;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Puts the options of a Protobuf text into a descriptor, uninterpreted. Their values get Protobuf's text format, which {@link
 * ProtobufOptions} reads when the file is linked.
 */
final class WrittenOptions {
    private WrittenOptions() {}

    /** @param declaration that of a file, a message, a field and so on. Each has options of its own type */
    static <B extends Message.Builder> B addTo(B declaration, List<OptionElement> written) {
        if (!written.isEmpty()) {
            Message.Builder options = declaration.getFieldBuilder(
                    declaration.getDescriptorForType().findFieldByName(ProtobufOptions.OPTIONS));
            FieldDescriptor uninterpreted =
                    options.getDescriptorForType().findFieldByName(ProtobufOptions.UNINTERPRETED);
            written.forEach(option -> options.addRepeatedField(uninterpreted, uninterpreted(option)));
        }
        return declaration;
    }

    /** Wire has the name {@code (a).b} as an option {@code a} whose value is an option {@code b}. */
    private static UninterpretedOption uninterpreted(OptionElement outermost) {
        UninterpretedOption.Builder proto = UninterpretedOption.newBuilder();
        OptionElement option = outermost;
        while (true) {
            proto.addNameBuilder().setNamePart(option.getName()).setIsExtension(option.isParenthesized());
            if (!(option.getValue() instanceof OptionElement inner)) {
                boolean isWord = option.getValue() instanceof String && option.getKind() != OptionElement.Kind.STRING;
                return proto.setAggregateValue(isWord ? option.getValue().toString() : text(option.getValue()))
                        .build();
            }
            option = inner;
        }
    }

    private static String text(Object value) {
        return switch (value) {
            case OptionElement.OptionPrimitive word -> word.getValue().toString();
            case Map<?, ?> fields ->
                fields.entrySet().stream()
                        .map(field -> field.getKey() + ": " + text(field.getValue()))
                        .collect(Collectors.joining(" ", "{", "}"));
            case List<?> items -> items.stream().map(WrittenOptions::text).collect(Collectors.joining(", ", "[", "]"));
            case String string -> '"' + ProtobufTokens.escaped(string) + '"';
            default -> throw ProtobufFiles.invalid("a name within the value of an option has dots");
        };
    }
}
