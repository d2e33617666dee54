package barnabas.management.http;

import barnabas.input.SavedText;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The body of a request.
 *
 * @param value a missing node if the body is empty
 * @param ignored the unknown fields, and those that a later one of the same name replaces, such as {@code headers/a}
 */
record JsonBody(JsonNode value, List<String> ignored) {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** Each name contains those of the fields around it, so all of them could be far larger than the body. */
    private static final int IGNORED_MAX = 20;

    /**
     * Parses a body that may have the {@code known} fields.
     *
     * @throws Refusal if the body is anything but one JSON value
     */
    static JsonBody parse(byte[] body, Set<String> known) {
        SavedText saved = SavedText.of(body);
        if (saved.fault() != null) {
            throw Refusal.badRequest("The body is not valid JSON: " + saved.fault() + ".");
        }
        try (JsonParser tokens = MAPPER.createParser(saved.text())) {
            List<String> ignored = checkFirstValue(tokens, known);
            requireEnd(tokens);
            return new JsonBody(MAPPER.readTree(saved.text()), ignored);
        } catch (JsonProcessingException invalid) {
            // Jackson's message may end with the place of the opening bracket, in terms that mean nothing to a client.
            String why =
                    invalid.getOriginalMessage().replaceFirst("(?s) \\((start marker|for \\w+ starting) at .*", "");
            String place = invalid.getLocation() == null ? "" : " " + at(invalid.getLocation());
            throw Refusal.badRequest("The body is not valid JSON" + place + ": " + why + ".");
        } catch (IOException undecodable) {
            throw Refusal.badRequest("The body is not valid JSON: " + undecodable.getMessage() + ".");
        }
    }

    /** Returns the ignored fields. */
    private static List<String> checkFirstValue(JsonParser tokens, Set<String> known) throws IOException {
        CharsetEncoder utf8 = StandardCharsets.UTF_8.newEncoder();
        Set<String> ignored = new LinkedHashSet<>();
        Deque<Set<String>> openObjects = new ArrayDeque<>();
        do {
            JsonToken token = tokens.nextToken();
            JsonStreamContext context = tokens.getParsingContext();
            boolean isText = token == JsonToken.VALUE_STRING || token == JsonToken.FIELD_NAME;
            // JSON can contain half of a surrogate pair. UTF-8 cannot, and Java would store a question mark instead.
            if (isText && !utf8.canEncode(tokens.getText())) {
                throw Refusal.badRequest("The body contains half of a surrogate pair, such as \\ud800 alone, "
                        + at(tokens.currentTokenLocation()) + ", which is not valid text.");
            }
            switch (token) {
                case START_OBJECT -> openObjects.push(new HashSet<>());
                case END_OBJECT -> openObjects.pop();
                case FIELD_NAME -> {
                    boolean repeated = !openObjects.element().add(tokens.getText());
                    boolean unknown = context.getParent().inRoot() && !known.contains(tokens.getText());
                    if ((repeated || unknown) && ignored.size() < IGNORED_MAX) {
                        ignored.add(context.pathAsPointer().toString().substring(1));
                    }
                }
                // An empty body has no token.
                case null, default -> {}
            }
        } while (!tokens.getParsingContext().inRoot());
        return List.copyOf(ignored);
    }

    private static void requireEnd(JsonParser tokens) throws IOException {
        JsonLocation place;
        try {
            if (tokens.nextToken() == null) {
                return;
            }
            place = tokens.currentTokenLocation();
        } catch (JsonProcessingException noToken) {
            place = tokens.currentTokenLocation();
        }
        throw Refusal.badRequest(
                "The body has more text after its JSON value, " + at(place) + ". Send one value in each request.");
    }

    private static String at(JsonLocation place) {
        return "at line " + place.getLineNr() + ", column " + place.getColumnNr();
    }
}
