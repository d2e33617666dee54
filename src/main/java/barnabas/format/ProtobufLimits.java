package barnabas.format;

import barnabas.schema.SchemaError;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;

/** Checks the limits of rule R17 for the files of one Protobuf schema, BEFORE a library gets them. */
final class ProtobufLimits {
    /** Messages, fields, values of enums and so on, in all files together. */
    private static final int DECLARATIONS_MAX = 30_000;

    /** Each declaration keeps its full name, and each field that of its type. */
    private static final int NAME_CHARS_MAX = 512;

    /** Each message takes more memory than the other declarations. */
    private static final int BLOCKS_MAX = 10_000;

    /** Each word becomes an object on the heap. */
    private static final int WORDS_MAX = 200_000;

    /** Wire copies the comments before a declaration for each further one. */
    private static final int COMMENTS_MAX = 2000;

    /** Full names and indentation can make a print hundreds of times as long as its descriptor. */
    private static final int PRINTED_CHARS_MAX = 2 << 20;

    private int declarations;

    /** Wire's parser calls itself for each bracket. Comments and strings can have any brackets. */
    static void requireParsable(String text) {
        int depth = 0;
        int blocks = 0;
        int words = 0;
        int comments = 0;
        for (int at = 0; at < text.length(); ) {
            char first = text.charAt(at);
            int end = ProtobufTokens.endOf(text, at);
            depth += "{[<".indexOf(first) >= 0 ? 1 : 0;
            depth -= "}]>".indexOf(first) >= 0 && depth > 0 ? 1 : 0;
            blocks += first == '{' ? 1 : 0;
            words += ProtobufTokens.isInWord(first) || ProtobufTokens.isQuote(first) ? 1 : 0;
            comments = first == '/' ? comments + 1 : ProtobufTokens.isInWord(first) ? 0 : comments;
            require(comments <= COMMENTS_MAX, "has more than " + COMMENTS_MAX + " comments in a row");
            require(depth <= JsonText.NESTING_MAX, "is nested more than " + JsonText.NESTING_MAX + " deep");
            require(blocks <= BLOCKS_MAX, "has more than " + BLOCKS_MAX + " blocks in braces");
            require(words <= WORDS_MAX, "has more than " + WORDS_MAX + " words");
            requireShortName(ProtobufTokens.isInWord(first) ? end - at : 0);
            at = end;
        }
    }

    /** Counts the declarations of a further file. */
    void add(FileDescriptorProto file) {
        addDeclarationsOf(file, file.getPackage().length());
    }

    private void addDeclarationsOf(Message outer, int scopeChars) {
        outer.getAllFields().forEach((field, value) -> {
            if (field.isRepeated() && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                for (Object each : (List<?>) value) {
                    Message declaration = (Message) each;
                    FieldDescriptor name = declaration.getDescriptorForType().findFieldByName("name");
                    int chars = scopeChars
                            + 1
                            + (name == null
                                    ? 0
                                    : declaration.getField(name).toString().length());
                    requireShortName(chars);
                    require(
                            ++declarations <= DECLARATIONS_MAX,
                            "has more than " + DECLARATIONS_MAX + " declarations with all that it imports");
                    addDeclarationsOf(declaration, chars);
                }
            }
        });
    }

    int declarations() {
        return declarations;
    }

    static void requirePrintable(long chars) {
        require(chars <= PRINTED_CHARS_MAX, "has more than " + PRINTED_CHARS_MAX + " characters with its full names");
    }

    private static void requireShortName(int chars) {
        require(chars <= NAME_CHARS_MAX, "has a full name of more than " + NAME_CHARS_MAX + " characters");
    }

    private static void require(boolean isWithinLimit, String fault) {
        if (!isWithinLimit) {
            throw SchemaError.TOO_LARGE.because("The Protobuf schema " + fault + ".");
        }
    }
}
