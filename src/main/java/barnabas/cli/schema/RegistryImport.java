package barnabas.cli.schema;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.schema.RegistryClient.Answer;
import barnabas.cli.schema.RegistryContent.Subject;
import barnabas.cli.schema.RegistryContent.Version;
import barnabas.events.Printable;
import barnabas.schema.Mode;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaIds;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** Copies the content of another registry into one, with all ids and version numbers (rule R20). It can be repeated. */
final class RegistryImport {
    private record Key(String subject, int version) {
        String describe() {
            return "version " + version + " of '" + Printable.of(subject) + "'";
        }
    }

    private final RegistryClient target;
    private final RegistryContent source;
    private final Map<Key, Version> versions = new LinkedHashMap<>();
    private final List<String> problems = new ArrayList<>();

    RegistryImport(RegistryClient target, RegistryContent source) {
        this.target = target;
        this.source = source;
        source.subjects()
                .forEach(subject -> subject.versions()
                        .forEach(version -> versions.put(new Key(subject.name(), version.version()), version)));
    }

    /** One sentence for each thing that was not copied, or that differs afterwards. */
    List<String> problems() {
        return problems;
    }

    /**
     * Leaves the target in the mode IMPORT. Returns the number of versions that it has now, as the source has them.
     *
     * @param force whether the target may have versions of its own
     */
    int copy(boolean force) throws InterruptedException {
        begin(force);
        List<Key> copied = new ArrayList<>();
        for (Key key : referencesFirst()) {
            ObjectNode body = versionOf(key)
                    .content()
                    .deepCopy()
                    .put("id", versionOf(key).id())
                    .put("version", key.version());
            if (succeeds(
                    key.describe(), target.send("POST", RegistryClient.pathOf(key.subject()) + "/versions", body))) {
                copied.add(key);
            }
        }
        // A version cannot be deleted before those that refer to it.
        for (int at = copied.size() - 1; at >= 0; at--) {
            softDeleteAsInSource(copied.get(at));
        }
        copyConfigs();
        int equal = 0;
        for (Key key : copied) {
            equal += isAsInSource(key) ? 1 : 0;
        }
        if (!force) {
            findWhatOnlyTheTargetHas();
        }
        return equal;
    }

    /** An earlier import has copied it, and the source has removed it since. The import itself removes nothing for good. */
    private void findWhatOnlyTheTargetHas() throws InterruptedException {
        Set<String> configured = source.subjects().stream()
                .filter(subject -> subject.config() != null)
                .map(Subject::name)
                .collect(Collectors.toSet());
        for (Subject subject : RegistryReader.ofBarnabas(target).read().subjects()) {
            if (subject.config() != null && !configured.contains(subject.name())) {
                problems.add("The source does not have the settings of '" + Printable.of(subject.name())
                        + "': delete them here too.");
            }
            subject.versions().stream()
                    .map(version -> new Key(subject.name(), version.version()))
                    .filter(key -> !versions.containsKey(key))
                    .forEach(key -> problems.add(
                            "The source does not have " + key.describe() + ": delete it permanently here too."));
        }
    }

    private void begin(boolean force) throws InterruptedException {
        Answer begun = target.send("PUT", "/mode?force=" + force, Map.of("mode", Mode.IMPORT));
        if (begun.code() == SchemaError.FORBIDDEN_BY_MODE.code()) {
            throw CommandFailure.failed(
                    "The registry has schemas already. With --force, the import adds to them, and lists"
                            + " each id or version that is taken.");
        }
        begun.orFail();
    }

    private Version versionOf(Key key) {
        return Objects.requireNonNull(versions.get(key));
    }

    /** A chain of references can be as long as the registry, so this does without recursion. */
    private Set<Key> referencesFirst() {
        Set<Key> ordered = new LinkedHashSet<>();
        Set<Key> opened = new HashSet<>();
        Deque<Key> stack = new ArrayDeque<>(versions.keySet());
        while (!stack.isEmpty()) {
            Key next = stack.peek();
            if (opened.add(next)) {
                versionOf(next)
                        .content()
                        .path("references")
                        .valueStream()
                        .map(reference -> new Key(
                                reference.path("subject").asText(),
                                reference.path("version").asInt()))
                        .filter(referenced -> versions.containsKey(referenced) && !opened.contains(referenced))
                        .forEach(stack::push);
            } else {
                ordered.add(stack.pop());
            }
        }
        return ordered;
    }

    private void softDeleteAsInSource(Key key) throws InterruptedException {
        if (versionOf(key).deleted()) {
            Answer answer = target.send("DELETE", pathOf(key), null);
            if (answer.code() != SchemaError.VERSION_IS_DELETED.code()) {
                succeeds("the deletion of " + key.describe(), answer);
            }
        }
    }

    private void copyConfigs() throws InterruptedException {
        copyConfig("/config", "the global settings", source.config());
        for (Subject subject : source.subjects()) {
            if (subject.config() != null) {
                copyConfig(
                        "/config/" + RegistryClient.segment(subject.name()),
                        "the settings of '" + Printable.of(subject.name()) + "'",
                        subject.config());
            }
        }
    }

    /** A setting that the target lacks must not keep the level from being copied. */
    private void copyConfig(String path, String name, ObjectNode config) throws InterruptedException {
        if (!succeeds(name, target.send("PUT", path, config))) {
            target.send("PUT", path, config.deepCopy().retain("compatibility", "normalize"));
        }
    }

    /** Reads as a consumer and as a producer would. */
    private boolean isAsInSource(Key key) throws InterruptedException {
        Version wanted = versionOf(key);
        JsonNode byId = target.get("/schemas/ids/" + wanted.id()).body();
        JsonNode byVersion = target.get(pathOf(key) + "?deleted=true").body();
        boolean isEqual = byId.path("schema").equals(wanted.content().path("schema"))
                && byId.path("references").size()
                        == wanted.content().path("references").size()
                && byVersion.path("id").asInt() == wanted.id()
                && byVersion.path("deleted").asBoolean() == wanted.deleted();
        if (!isEqual) {
            problems.add(
                    "After the import, the id " + wanted.id() + " or " + key.describe() + " differs from the source.");
        }
        return isEqual;
    }

    private static String pathOf(Key key) {
        return RegistryClient.pathOf(key.subject()) + "/versions/" + key.version();
    }

    /**
     * Raises the highest id, and ends the mode IMPORT. The modes of subjects come last, because they could forbid the rest.
     *
     * @param mayBeOutdated whether the source may have given out further ids, which records here may have (rule R23)
     */
    void finish(boolean mayBeOutdated) throws InterruptedException {
        // A source that has a block of its own goes on counting in it.
        int maxId = mayBeOutdated || source.maxId() >= SchemaIds.FIRST_OF_BLOCKS
                ? SchemaIds.blockAbove(source.maxId(), new Random())
                : source.maxId();
        target.send("PUT", "/mode", Map.of("mode", Mode.READWRITE, "maxId", maxId))
                .orFail();
        for (Subject subject : source.subjects()) {
            if (subject.mode() != null
                    && !subject.mode().equals(Mode.IMPORT.name())
                    && !subject.mode().equals(Mode.READWRITE.name())) {
                succeeds(
                        "the mode of '" + Printable.of(subject.name()) + "'",
                        target.send(
                                "PUT",
                                "/mode/" + RegistryClient.segment(subject.name()),
                                Map.of("mode", subject.mode())));
            }
        }
    }

    /** A refusal is a problem of one version, and the import goes on. A registry that fails ends it. */
    private boolean succeeds(String what, Answer answer) {
        if (answer.status() >= 500) {
            answer.orFail();
        }
        if (!answer.isOk()) {
            problems.add("Not copied: " + what + ". " + answer.message());
        }
        return answer.isOk();
    }
}
