package barnabas.management.http;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCodes;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A change that would delete records as a side effect is only made if the request confirms it. */
public final class Confirmation {
    public static final String FIELD = "confirm";

    /** The same as a query, which is easier to add to a script. */
    static final String QUERY = FIELD + "=true";

    private Confirmation() {}

    public static boolean isGiven(HttpRequest request, JsonNode body) {
        return body.path(FIELD).booleanValue()
                || request.getUri().rawQueryString().filter(QUERY::equals).isPresent();
    }

    /**
     * For a request without a confirmation.
     *
     * @param reasons a sentence for each thing to confirm
     * @throws Refusal if there is any
     */
    public static void refuseIfAny(List<String> reasons, @Nullable String field) {
        if (!reasons.isEmpty()) {
            throw new Refusal(
                    StatusCodes.CONFLICT,
                    String.join(" ", reasons) + " Nothing was changed. To make the change, send " + QUERY + ".",
                    field);
        }
    }
}
