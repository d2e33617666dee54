package barnabas.cli.schema;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.schema.RegistryClient.Answer;
import barnabas.cli.schema.RegistryContent.Subject;
import barnabas.cli.schema.RegistryContent.Version;
import barnabas.events.Printable;
import barnabas.schema.SchemaError;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Reads all that a registry holds, with requests that every registry has (rule R20).
 *
 * @param subjectsAtOnce how many subjects are read at the same time
 */
record RegistryReader(RegistryClient registry, int subjectsAtOnce) {
    /** Another 404, such as that of a proxy, does not show that something is absent. */
    private static final Set<Integer> ABSENT = Stream.of(
                    SchemaError.UNKNOWN_SUBJECT,
                    SchemaError.UNKNOWN_VERSION,
                    SchemaError.UNKNOWN_SCHEMA,
                    SchemaError.SUBJECT_HAS_NO_LEVEL)
            .map(SchemaError::code)
            .collect(Collectors.toSet());

    /** The statuses for a subject without a mode, and of registries that have no modes. */
    private static final Set<Integer> WITHOUT_MODE = Set.of(404, 405);

    /** Confluent's registry cuts off longer lists of subjects. */
    private static final int PAGE_SUBJECTS = 10_000;

    static RegistryReader ofBarnabas(RegistryClient registry) {
        return new RegistryReader(registry, 8);
    }

    /** A hosted registry limits the rate of requests. */
    static RegistryReader ofAnyRegistry(RegistryClient registry) {
        return new RegistryReader(registry, 1);
    }

    RegistryContent read() throws InterruptedException {
        Set<String> withVersions = subjectNames("");
        Set<String> all = new TreeSet<>(withVersions);
        all.addAll(subjectNames("&configured=true")); // Other registries ignore this parameter.
        List<Subject> subjects = all.stream()
                .gather(Gatherers.mapConcurrent(
                        subjectsAtOnce, name -> listedSubject(name, withVersions.contains(name))))
                .toList();
        return new RegistryContent(
                RegistryContent.FORMAT,
                maxId(subjects),
                config(registry.get("/config").orFail()),
                subjects);
    }

    /** Also those in other contexts, so that an import can say that it has not copied them. */
    private Set<String> subjectNames(String filter) throws InterruptedException {
        Answer contexts = registry.get("/contexts");
        String prefix = contexts.isOk() && contexts.body().size() > 1 ? "&subjectPrefix=:*:" : "";
        Set<String> names = new TreeSet<>();
        int before;
        do { // Some registries ignore the offset, so the list ends when it brings nothing new.
            before = names.size();
            JsonNode page = registry.get(
                            "/subjects?deleted=true&limit=" + PAGE_SUBJECTS + "&offset=" + before + prefix + filter)
                    .orFail();
            page.forEach(name -> names.add(name.asText()));
        } while (names.size() > before);
        return names;
    }

    private Subject listedSubject(String name, boolean hasVersions) {
        try {
            Subject subject = subject(name);
            if (subject.versions().isEmpty() && hasVersions) {
                throw CommandFailure.failed("The registry lists the subject '" + Printable.of(name)
                        + "', and then denies it. If it was deleted meanwhile, repeat the command.");
            }
            return subject;
        } catch (InterruptedException anotherHasFailed) {
            throw new CancellationException("subject=" + name);
        }
    }

    private Subject subject(String name) throws InterruptedException {
        String path = RegistryClient.pathOf(name) + "/versions";
        // In this order, a version that is registered meanwhile cannot look deleted.
        Set<Integer> all = numbers(path + "?deleted=true");
        Set<Integer> live = numbers(path);
        List<Version> versions = new ArrayList<>();
        for (int number : all) {
            find(path + "/" + number + "?deleted=true")
                    .ifPresent(found -> versions.add(new Version(
                            number, found.path("id").asInt(), !live.contains(number), Version.contentOf(found))));
        }
        String segment = RegistryClient.segment(name);
        Answer mode = registry.get("/mode/" + segment);
        return new Subject(
                name,
                find("/config/" + segment).map(RegistryReader::config).orElse(null),
                WITHOUT_MODE.contains(mode.status())
                        ? null
                        : mode.orFail().path("mode").textValue(),
                versions);
    }

    private Set<Integer> numbers(String path) throws InterruptedException {
        Set<Integer> numbers = new TreeSet<>();
        find(path).ifPresent(list -> list.forEach(number -> numbers.add(number.asInt())));
        return numbers;
    }

    /** Empty if there is no such thing, for example because it was deleted meanwhile. */
    private Optional<JsonNode> find(String path) throws InterruptedException {
        Answer answer = registry.get(path);
        return ABSENT.contains(answer.code()) ? Optional.empty() : Optional.of(answer.orFail());
    }

    /** Rule R8: the level has another name in a change. */
    private static ObjectNode config(JsonNode response) {
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        response.forEachEntry(
                (name, value) -> config.set(name.equals("compatibilityLevel") ? "compatibility" : name, value));
        return config;
    }

    /** Records can have the ids of schemas that were deleted permanently, so the registry is asked too. */
    private int maxId(List<Subject> subjects) throws InterruptedException {
        int highest = subjects.stream()
                .flatMap(subject -> subject.versions().stream())
                .mapToInt(Version::id)
                .max()
                .orElse(0);
        return find("/schemas/ids/" + highest + "?fetchMaxId=true")
                .map(schema -> Math.max(highest, schema.path("maxId").asInt()))
                .orElse(highest);
    }
}
