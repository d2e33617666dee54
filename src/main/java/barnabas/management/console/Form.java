package barnabas.management.console;

import akka.http.javadsl.model.StatusCodes;
import barnabas.config.Units;
import barnabas.management.http.Api;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a user has entered, and why it was refused. A refused form is shown again with its values. Public for the
 * templates.
 *
 * @param field the field that the error is about; empty if it is about none
 * @param error null unless the form was refused
 */
public record Form(
        Map<String, String> values,
        int status,
        String field,
        @Nullable String error) {
    static final Form EMPTY = of(Map.of());

    private static final Pattern COUNT = Pattern.compile("\\d{1,9}");

    static Form of(Map<String, String> values) {
        return new Form(values, StatusCodes.OK.intValue(), "", null);
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** As it was entered; empty if it is missing. */
    public String value(String name) {
        return values.getOrDefault(name, "");
    }

    /** Without the spaces around it. */
    String text(String name) {
        return value(name).strip();
    }

    /** Null unless the field has a whole number of at least {@code least}. */
    @Nullable Integer number(String name, int least) {
        String digits = Units.withoutSeparators(value(name));
        return COUNT.matcher(digits).matches() && Integer.parseInt(digits) >= least ? Integer.valueOf(digits) : null;
    }

    public boolean isWrong(String name) {
        return error != null && field.equals(name);
    }

    Form refused(String wrongField, String sentence) {
        return refused(StatusCodes.BAD_REQUEST.intValue(), wrongField, sentence);
    }

    Form refused(Api.Answer answer) {
        return refused(answer.status(), answer.field(), answer.error());
    }

    /** An error about a field that the form lacks would not be shown anywhere, so it counts for the whole form. */
    Form refused(int answered, String wrongField, String sentence) {
        return new Form(values, answered, has(wrongField) ? wrongField : "", sentence);
    }
}
