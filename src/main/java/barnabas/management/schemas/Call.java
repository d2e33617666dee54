package barnabas.management.schemas;

import akka.NotUsed;
import akka.http.javadsl.model.HttpRequest;
import akka.http.scaladsl.model.IllegalUriException;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaLimits;
import barnabas.schema.SubjectSettings;
import barnabas.schema.VersionKey;
import barnabas.schema.Visibility;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A request that has matched a route. Each accessor throws a {@link barnabas.schema.SchemaRefusal} for a wrong value.
 *
 * @param arguments the segments of the path that the route's pattern names, by those names
 */
record Call(HttpRequest request, Map<String, String> arguments, RequestBody body) {
    /** How Confluent's clients name the default context, and all contexts. This registry has only the default one. */
    private static final Pattern OWN_CONTEXT = Pattern.compile("^:[.*]:");

    String subject() {
        return subjectNamed(argument("subject"));
    }

    /** For the routes of settings, whose subject is optional. */
    String subjectOrGlobal() {
        return arguments.containsKey("subject") ? subject() : SubjectSettings.GLOBAL;
    }

    static String subjectNamed(String name) {
        String subject = OWN_CONTEXT.matcher(name).replaceFirst("");
        SchemaLimits.requireValidSubject(subject);
        return subject;
    }

    String subjectPrefix() {
        String prefix =
                OWN_CONTEXT.matcher(parameter("subjectPrefix").orElse("")).replaceFirst("");
        return prefix.isEmpty() ? prefix : subjectNamed(prefix);
    }

    VersionKey version() {
        return new VersionKey(subject(), versionNumbered(argument("version")));
    }

    static int versionNumbered(String text) {
        int number = text.equals("latest") ? VersionKey.LATEST : number(text).orElse(0);
        if (number <= 0 && number != VersionKey.LATEST) {
            throw SchemaError.INVALID_VERSION.because(
                    "'" + text + "' is no version. Use a number from 1 to " + Integer.MAX_VALUE + ", or 'latest'.");
        }
        return number;
    }

    int id() {
        return number(argument("id"))
                .orElseThrow(() ->
                        SchemaError.UNKNOWN_SCHEMA.because("'" + argument("id") + "' is not the id of a schema."));
    }

    UUID guid() {
        try {
            return UUID.fromString(argument("guid"));
        } catch (IllegalArgumentException malformed) {
            throw SchemaError.UNKNOWN_SCHEMA.because("'" + argument("guid") + "' is not the GUID of a schema.");
        }
    }

    private String argument(String name) {
        return Objects.requireNonNull(arguments.get(name), name);
    }

    boolean flag(String name) {
        return parameter(name).filter("true"::equalsIgnoreCase).isPresent();
    }

    /** Rule R14: the schema's text, or the descriptor of a Protobuf schema if the client asks for that, or has sent one. */
    String formOf(Schema schema) {
        boolean wantsDescriptor = parameter("format")
                .map("serialized"::equalsIgnoreCase)
                .orElseGet(() -> Schema.isDescriptor(body.json().path("schema").asText()));
        return wantsDescriptor && schema.descriptor() != null ? schema.descriptor() : schema.text();
    }

    /** For a request of one version. */
    Visibility visibility() {
        return flag("deleted") ? Visibility.ALL : Visibility.LIVE;
    }

    Visibility visibilityOfList() {
        return flag("deletedOnly") ? Visibility.ONLY_DELETED : visibility();
    }

    /** The items that {@code offset} and {@code limit} select. A limit below 1 means that there is none. */
    <T> Source<T, NotUsed> slice(Source<T, NotUsed> items) {
        int limit = numberParameter("limit", -1);
        return items.drop(Math.max(0, numberParameter("offset", 0))).take(limit <= 0 ? Long.MAX_VALUE : limit);
    }

    private int numberParameter(String name, int byDefault) {
        return parameter(name)
                .map(text -> number(text)
                        .orElseThrow(() ->
                                SchemaError.BAD_REQUEST.because("The parameter '" + name + "' has to be a number.")))
                .orElse(byDefault);
    }

    /** The parameters {@code key} and {@code value}, which can be repeated. */
    Map<String, String> keysWithValues() {
        List<String> keys = parameters("key");
        List<String> values = parameters("value");
        if (keys.size() != values.size()) {
            throw SchemaError.BAD_REQUEST.because("Each parameter 'key' needs a parameter 'value'.");
        }
        return IntStream.range(0, keys.size())
                .boxed()
                .collect(Collectors.toMap(keys::get, values::get, (first, last) -> last));
    }

    private Optional<String> parameter(String name) {
        return parameters(name).stream().findFirst();
    }

    private List<String> parameters(String name) {
        try {
            return request.getUri().query().toList().stream()
                    .filter(each -> each.first().equals(name))
                    .map(Pair::second)
                    .toList();
        } catch (IllegalUriException malformed) {
            throw SchemaError.BAD_REQUEST.because(
                    "The parameters cannot be read: " + malformed.info().summary());
        }
    }

    private static Optional<Integer> number(String text) {
        try {
            return Optional.of(Integer.valueOf(text));
        } catch (NumberFormatException noNumber) {
            return Optional.empty();
        }
    }

    SubjectAcls acls() {
        return new SubjectAcls(request);
    }
}
