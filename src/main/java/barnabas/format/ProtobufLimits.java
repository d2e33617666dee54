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

    /** Wire compares the name of each message with all before it. */
    private static final int BLOCKS_MAX = 10_000;

    /** Each word becomes an object on the heap. */
    private static final int WORDS_MAX = 200_000;

    private int declarations;

    /** Wire's parser calls itself for each bracket. Comments and strings can have any brackets. */
    static void requireParsable(String text) {
        int depth = 0;
        int blocks = 0;
        int words = 0;
        for (int at = 0; at < text.length(); ) {
            char first = text.charAt(at);
            int end = endOfToken(text, at);
            depth += "{[<".indexOf(first) >= 0 ? 1 : 0;
            depth -= "}]>".indexOf(first) >= 0 && depth > 0 ? 1 : 0;
            blocks += first == '{' ? 1 : 0;
            words += isInWord(first) || isQuote(first) ? 1 : 0;
            require(depth <= JsonText.NESTING_MAX, "is nested more than " + JsonText.NESTING_MAX + " deep");
            require(blocks <= BLOCKS_MAX, "has more than " + BLOCKS_MAX + " blocks in braces");
            require(words <= WORDS_MAX, "has more than " + WORDS_MAX + " words");
            requireShortName(isInWord(first) ? end - at : 0);
            at = end;
        }
    }

    private static int endOfToken(String text, int at) {
        char first = text.charAt(at);
        int end = at + 1;
        if (text.startsWith("//", at) || text.startsWith("/*", at)) {
            String closing = text.charAt(at + 1) == '/' ? "\n" : "*/";
            int found = text.indexOf(closing, at + 2);
            return found < 0 ? text.length() : found + closing.length();
        } else if (isQuote(first)) {
            while (end < text.length() && text.charAt(end) != first) {
                end += text.charAt(end) == '\\' ? 2 : 1;
            }
            return end + 1;
        }
        while (isInWord(first) && end < text.length() && isInWord(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private static boolean isQuote(char character) {
        return character == '"' || character == '\'';
    }

    private static boolean isInWord(char character) {
        return Character.isLetterOrDigit(character) || "_.-".indexOf(character) >= 0;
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

    private static void requireShortName(int chars) {
        require(chars <= NAME_CHARS_MAX, "has a full name of more than " + NAME_CHARS_MAX + " characters");
    }

    private static void require(boolean isWithinLimit, String fault) {
        if (!isWithinLimit) {
            throw SchemaError.TOO_LARGE.because("The Protobuf schema " + fault + ".");
        }
    }
}
