package barnabas.format;

import barnabas.schema.SchemaError;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a reader's JSON Schema accepts every document of a writer's (rule R16). This class follows references
 * and combinations, and {@link JsonConstraints} compares what is left. If that cannot be shown, the answer is no.
 */
final class JsonComparison {
    private static final int STEPS_MAX = 100_000;

    /** A level of nesting takes a few calls, for its reference and its combinations. */
    private static final int DEPTH_MAX = 3 * JsonText.NESTING_MAX;

    /**
     * Some of a writer's documents.
     *
     * @param schemas they fit all of these, whose combinations are left to the other components
     * @param choices they fit at least one schema of each of these arrays
     * @param oneOf the branches of the last such keyword on the way to them, or a missing node
     */
    private record Written(List<JsonNode> schemas, List<JsonNode> choices, JsonNode oneOf) {
        static final Written ALL = new Written(List.of(), List.of(), MissingNode.getInstance());
    }

    private record Assumed(Map<JsonNode, Optional<String>> verdicts, JsonNode writer) {}

    private final JsonDocuments readers;
    private final JsonDocuments writers;

    /** By the reader's and the writer's schema, the causes of the pairs that are finished or under way. */
    private final IdentityHashMap<JsonNode, Map<JsonNode, Optional<String>>> known = new IdentityHashMap<>();

    /** The pairs without a cause, in the order in which they were begun. Only the outermost comparison has any. */
    private final List<Assumed> assumed = new ArrayList<>();

    private final IdentityHashMap<JsonNode, JsonBranches> indexed = new IdentityHashMap<>();

    private final JsonComparison outermost;
    private @Nullable JsonComparison reversed;
    private @Nullable JsonComparison ofWriters;

    private int steps;
    private int depth;

    JsonComparison(JsonDocuments readers, JsonDocuments writers) {
        this.readers = readers;
        this.writers = writers;
        this.outermost = this;
    }

    private JsonComparison(JsonDocuments readers, JsonDocuments writers, JsonComparison outermost) {
        this.readers = readers;
        this.writers = writers;
        this.outermost = outermost;
    }

    Optional<String> firstCause() {
        return whyNot(readers.root(), writers.root(), "");
    }

    /** The comparison in which reader and writer have changed places. */
    JsonComparison reversed() {
        if (reversed == null) {
            reversed = new JsonComparison(writers, readers, outermost);
            reversed.reversed = this;
        }
        return reversed;
    }

    /**
     * Empty if the reader accepts all that the writer allows. A missing schema allows everything.
     *
     * @param path the place in a document, such as {@code address.lines[]}
     */
    Optional<String> whyNot(JsonNode reader, JsonNode writer, String path) {
        Map<JsonNode, Optional<String>> verdicts = known.computeIfAbsent(reader, first -> new IdentityHashMap<>(1));
        Optional<String> verdict = verdicts.get(writer);
        if (verdict != null) {
            return verdict;
        }
        // A recursion adds no difference of its own, so the pair counts as compatible while it is compared.
        int assumedBefore = outermost.assumed.size();
        verdicts.put(writer, Optional.empty());
        outermost.assumed.add(new Assumed(verdicts, writer));
        Optional<String> cause = whyNot(reader, and(Written.ALL, writer), path);
        if (cause.isPresent()) {
            // What has passed since then may have relied on this pair.
            List<Assumed> since = outermost.assumed.subList(assumedBefore, outermost.assumed.size());
            since.forEach(pair -> pair.verdicts().remove(pair.writer()));
            since.clear();
            verdicts.put(writer, cause);
        }
        return cause;
    }

    /** Counts work, and throws at the limit. */
    void step(int count) {
        outermost.steps += count;
        if (outermost.steps > STEPS_MAX || outermost.depth > DEPTH_MAX) {
            throw SchemaError.TOO_LARGE.because(
                    "Comparing the schemas takes more than " + STEPS_MAX + " steps, or they are nested more" + " than "
                            + JsonText.NESTING_MAX + " deep, perhaps because a schema consists only of itself.");
        }
    }

    private Written and(Written written, JsonNode further) {
        List<JsonNode> schemas = new ArrayList<>(written.schemas());
        List<JsonNode> choices = new ArrayList<>(written.choices());
        JsonNode oneOf = written.oneOf();
        Deque<JsonNode> open = new ArrayDeque<>(List.of(further));
        while (!open.isEmpty()) {
            step(1);
            JsonNode schema = open.remove();
            if (schema.has("$ref")) {
                open.add(writers.targetOf(schema));
            }
            if (writers.isOnlyReference(schema)) {
                continue;
            }
            schemas.add(schema);
            oneOf = schema.has("oneOf") ? schema.get("oneOf") : oneOf;
            schema.path("allOf").forEach(open::add);
            Stream.of("anyOf", "oneOf").filter(schema::has).map(schema::get).forEach(choices::add);
        }
        return new Written(schemas, choices, oneOf);
    }

    private Optional<String> whyNot(JsonNode reader, Written written, String path) {
        outermost.depth++;
        step(1);
        Optional<String> cause = written.choices().isEmpty()
                ? whyNotWithoutChoices(reader, written, path)
                : whyNotEachChoice(reader, written, path);
        outermost.depth--;
        return cause;
    }

    private Optional<String> whyNotEachChoice(JsonNode reader, Written written, String path) {
        Written rest = new Written(
                written.schemas(),
                written.choices().subList(1, written.choices().size()),
                written.oneOf());
        return first(written.choices().get(0), branch -> whyNot(reader, and(rest, branch), path));
    }

    /** The documents of each type are compared by themselves, because different branches of the reader may accept them. */
    private Optional<String> whyNotWithoutChoices(JsonNode reader, Written written, String path) {
        step(stepsToRead(written));
        return first(JsonConstraints.typesOf(written.schemas()), type -> whyNotOfType(reader, written, type, path));
    }

    private static int stepsToRead(Written written) {
        int steps = 0;
        for (JsonNode schema : written.schemas()) {
            steps += 1 + JsonConstraints.stepsToRead(schema);
        }
        return steps;
    }

    private Optional<String> whyNotOfType(JsonNode reader, Written written, String type, String path) {
        outermost.depth++;
        step(stepsToRead(written));
        boolean isOnlyReference = readers.isOnlyReference(reader);
        Optional<String> cause = isOnlyReference
                ? whyNotOfType(readers.targetOf(reader), written, type, path)
                : new JsonConstraints(this, reader, written.schemas(), path).whyNot(type);
        if (cause.isEmpty() && !isOnlyReference && hasCombination(reader)) {
            Function<JsonNode, Optional<String>> whyNotPart = part -> whyNotOfType(part, written, type, path);
            cause = (reader.has("$ref") ? whyNotPart.apply(readers.targetOf(reader)) : Optional.<String>empty())
                    .or(() -> first(reader.path("allOf"), whyNotPart))
                    .or(() -> whyNoBranch(reader.path("anyOf"), written, whyNotPart, type, path))
                    .or(() -> whyNoBranch(reader.path("oneOf"), written, whyNotPart, type, path))
                    .or(() -> whySeveralBranches(reader.path("oneOf"), written, type, path));
        }
        outermost.depth--;
        return cause;
    }

    private static boolean hasCombination(JsonNode schema) {
        return schema.has("$ref") || schema.has("allOf") || schema.has("anyOf") || schema.has("oneOf");
    }

    /**
     * A {@code oneOf} refuses the documents that fit two branches. This finds only two branches that accept all of them. That is
     * no difference if two branches of the writer do too, because then it has no such documents.
     */
    private Optional<String> whySeveralBranches(JsonNode branches, Written written, String type, String path) {
        return hasTwoThatAccept(branches, written, type)
                        && !ofWriters().hasTwoThatAccept(written.oneOf(), written, type)
                ? Optional.of(JsonConstraints.describe(path)
                        + " has two branches of 'oneOf' that both accept those records, so it refuses them")
                : Optional.empty();
    }

    private boolean hasTwoThatAccept(JsonNode branches, Written written, String type) {
        return candidates(branches, written)
                        .filter(branch ->
                                whyNotOfType(branch, written, type, "").isEmpty())
                        .limit(2)
                        .count()
                > 1;
    }

    private Stream<JsonNode> candidates(JsonNode branches, Written written) {
        return outermost.indexed.computeIfAbsent(branches, JsonBranches::new).candidatesFor(written.schemas());
    }

    /** The comparison of the writer's schemas with each other. */
    private JsonComparison ofWriters() {
        if (ofWriters == null) {
            ofWriters = readers.equals(writers) ? this : new JsonComparison(writers, writers, outermost);
        }
        return ofWriters;
    }

    private Optional<String> whyNoBranch(
            JsonNode branches,
            Written written,
            Function<JsonNode, Optional<String>> whyNotBranch,
            String type,
            String path) {
        if (branches.isMissingNode()) {
            return Optional.empty();
        }
        String wrongType = JsonConstraints.wrongType(path, type);
        String cause = wrongType;
        for (Iterator<JsonNode> each = candidates(branches, written).iterator(); each.hasNext(); ) {
            Optional<String> ofBranch = whyNotBranch.apply(each.next());
            if (ofBranch.isEmpty()) {
                return ofBranch;
            }
            // A branch with the right type says more.
            cause = cause.equals(wrongType) ? ofBranch.get() : cause;
        }
        return Optional.of(cause);
    }

    /** The first cause that one of the items has. */
    static <T> Optional<String> first(Iterable<T> items, Function<T, Optional<String>> whyNot) {
        for (T item : items) {
            Optional<String> cause = whyNot.apply(item);
            if (cause.isPresent()) {
                return cause;
            }
        }
        return Optional.empty();
    }
}
