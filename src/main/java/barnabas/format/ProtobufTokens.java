package barnabas.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.TextFormat;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Splits the text of a Protobuf file into words, strings, comments and single characters. */
final class ProtobufTokens {
    private static final int DECLARATIONS_PER_PIECE = 500;
    private static final Pattern DECLARATION = Pattern.compile("(message|enum|service)\\b");

    private static final Pattern OCTAL = Pattern.compile("-?0[0-7]+");

    /** An escaped backslash is matched too, so that it cannot begin another escape. */
    private static final Pattern ESCAPE = Pattern.compile(
            "(\\\\u[dD][89abAB]\\p{XDigit}{2}\\\\u\\p{XDigit}{4}|\\\\u\\p{XDigit}{4})|\\\\(?:U(00(?:0\\p{XDigit}|10)\\p{XDigit}{4})|.)");

    private ProtobufTokens() {}

    /**
     * Rewrites what Wire reads otherwise than {@code protoc}. Octal numbers become decimal, an exponent loses its plus, and a comment
     * within a line becomes blank. In a string, each character then
     * stands for one byte, whether it was an escape or a part of a character in UTF-8.
     */
    static String forWire(String text) {
        StringBuilder rewritten = new StringBuilder();
        for (int at = 0; at < text.length(); ) {
            int end = Math.min(endOf(text, at), text.length());
            String token = text.substring(at, end);
            if (isQuote(token.charAt(0))) {
                rewritten.append(ESCAPE.matcher(new String(token.getBytes(UTF_8), ISO_8859_1))
                        .replaceAll(escape -> Matcher.quoteReplacement(inBytes(escape))));
            } else if (token.startsWith("/*") && token.endsWith("*/")) {
                token.chars().forEach(character -> rewritten.append(character == '\n' ? '\n' : ' '));
            } else if (!token.equals("+") || !endsWithExponent(text, at)) {
                rewritten.append(OCTAL.matcher(token).matches() ? new BigInteger(token, 8) : token);
            }
            at = end;
        }
        return rewritten.toString();
    }

    /**
     * Cuts a file between its top-level declarations, because Wire compares the name of each with all before it. Each piece
     * begins with empty lines, so that an error names the right line.
     */
    static List<String> inPieces(String text) {
        List<String> pieces = new ArrayList<>();
        String before = "";
        int begin = 0;
        int depth = 0;
        int declarations = 0;
        boolean beginsStatement = true;
        for (int at = 0; at < text.length(); at = endOf(text, at)) {
            char first = text.charAt(at);
            boolean isDeclaration = depth == 0
                    && beginsStatement
                    && DECLARATION.matcher(text).region(at, text.length()).lookingAt();
            if (isDeclaration && ++declarations % DECLARATIONS_PER_PIECE == 0) {
                String piece = text.substring(begin, at);
                pieces.add(before + piece);
                before += "\n".repeat((int)
                        piece.chars().filter(character -> character == '\n').count());
                begin = at;
            }
            depth += first == '{' ? 1 : first == '}' ? -1 : 0;
            beginsStatement = first == '}'
                    || first == ';'
                    || (beginsStatement && (first == '/' || Character.isWhitespace(first)));
        }
        pieces.add(before + text.substring(begin));
        return pieces;
    }

    private static String inBytes(MatchResult escape) {
        if (escape.group(1) == null && escape.group(2) == null) {
            return escape.group();
        }
        // Two escapes can be the halves of one character.
        String characters = Arrays.stream(escape.group().substring(2).split("\\\\u"))
                .map(digits -> Character.toString(Integer.parseInt(digits, 16)))
                .collect(Collectors.joining());
        return TextFormat.escapeBytes(characters.getBytes(UTF_8));
    }

    /** A string that Wire has read, in the form of Protobuf's text format. */
    static String escaped(String ofWire) {
        return TextFormat.escapeBytes(ofWire.getBytes(ISO_8859_1));
    }

    /** A string that Wire has read, as text. */
    static String decoded(String ofWire) {
        return new String(ofWire.getBytes(ISO_8859_1), UTF_8);
    }

    static int endOf(String text, int at) {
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

    static boolean isQuote(char character) {
        return character == '"' || character == '\'';
    }

    static boolean isInWord(char character) {
        return Character.isLetterOrDigit(character) || "_.-".indexOf(character) >= 0;
    }

    private static boolean endsWithExponent(String text, int end) {
        return end >= 2
                && Character.toLowerCase(text.charAt(end - 1)) == 'e'
                && "0123456789.".indexOf(text.charAt(end - 2)) >= 0;
    }
}
