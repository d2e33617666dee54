package barnabas.management.http;

import akka.http.javadsl.model.HttpRequest;
import barnabas.config.Units;
import java.util.Map;

/** Reads the query parameters of a request. */
public final class Parameters {
    private Parameters() {}

    public static Map<String, String> of(HttpRequest request) {
        return request.getUri().query().toMap();
    }

    /** A whole number within the bounds. Anything else is a {@link Refusal} whose message names them. */
    public static long number(Map<String, String> parameters, String name, long least, long most, long otherwise) {
        String text = parameters.get(name);
        if (text == null) {
            return otherwise;
        }
        String digits = Units.withoutSeparators(text);
        if (digits.matches("\\d{1,18}") && Long.parseLong(digits) >= least && Long.parseLong(digits) <= most) {
            return Long.parseLong(digits);
        }
        String bounds = most == Long.MAX_VALUE ? "of at least " + least : "from " + least + " to " + most;
        throw Refusal.badField(name, name + "=" + text + ": it must be a whole number " + bounds + ".");
    }

    /** False if it is missing. Anything but true and false is a {@link Refusal}. */
    public static boolean isTrue(Map<String, String> parameters, String name) {
        String text = parameters.getOrDefault(name, "false");
        if (!text.equals("true") && !text.equals("false")) {
            throw Refusal.badField(name, name + "=" + text + ": it must be true or false.");
        }
        return text.equals("true");
    }
}
