package barnabas.broker.mirror;

import barnabas.config.BrokerConfigLayers;
import barnabas.controller.ControllerApi;
import barnabas.group.CopiedOffsets;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.TopicImage;
import barnabas.metadata.TopicProblem;
import barnabas.mirror.GroupPlan;
import barnabas.mirror.SourceGroups;
import barnabas.mirror.TopicPlan;
import barnabas.mirror.TopicSelection;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * The steps that bring a mirror's topics and groups up to date with its source, in a round of its supervisor or before a
 * promotion. They run on any thread.
 *
 * @param image from BEFORE the source is asked
 */
record MirrorSync(MirrorParts parts, ControllerApi controller, MetadataImage image, MirrorImage mirror) {
    static final Duration CONTROLLER_TIMEOUT = Duration.ofSeconds(15);

    /** The topics that are not promoted, by their names. */
    Map<String, TopicImage> mirrored() {
        return image.topicsOf(mirror.name()).stream()
                .filter(TopicImage::isMirrored)
                .collect(Collectors.toMap(TopicImage::name, topic -> topic, (one, same) -> one, TreeMap::new));
    }

    /** @param goneBefore see {@link TopicPlan} */
    CompletionStage<TopicPlan> plan(SourceAdmin source, Set<Uuid> goneBefore) {
        BrokerConfigLayers defaults = parts.defaults(image);
        return source.describe(
                        new TopicSelection(mirror.topics(), mirror.exclude()),
                        mirrored().keySet())
                .thenApplyAsync(topics -> new TopicPlan(image, mirror, defaults, topics, goneBefore), parts.blocking());
    }

    /** Asks the controller for the plan's changes. Completes with the plan's problems, and with the refusals. */
    CompletionStage<List<TopicProblem>> carryOut(TopicPlan plan) {
        List<MirrorChange> changes = new ArrayList<>(plan.additions().values());
        changes.addAll(plan.settingChanges().values());
        changes.addAll(plan.stops());
        return ask(changes).thenApply(outcomes -> problems(plan, outcomes.iterator()));
    }

    private static List<TopicProblem> problems(TopicPlan plan, Iterator<Outcome> outcomes) {
        List<TopicProblem> problems = new ArrayList<>(plan.problems());
        for (String topic : plan.additions().keySet()) {
            Outcome outcome = outcomes.next();
            if (!outcome.succeeded()) {
                problems.add(refusal(topic, outcome));
            }
        }
        for (String topic : plan.settingChanges().keySet()) {
            Outcome outcome = outcomes.next();
            if (!outcome.succeeded()) {
                problems.add(
                        outcome.error() == Errors.INVALID_CONFIG
                                ? TopicProblem.refusedSetting(topic, outcome)
                                : refusal(topic, outcome));
            }
        }
        return problems;
    }

    private static TopicProblem refusal(String topic, Outcome outcome) {
        String reason =
                Objects.requireNonNullElse(outcome.message(), outcome.error().message());
        return new TopicProblem(topic, TopicProblem.Kind.REFUSED, "this cluster refuses it: " + reason);
    }

    /**
     * Completes with the errors of the groups whose offsets were not stored.
     *
     * @param reports from BEFORE the groups were read
     * @param isFinal whether the topics have been promoted meanwhile
     */
    CompletionStage<SortedMap<String, Errors>> copyOffsets(
            SourceGroups source, MirrorReports reports, boolean isFinal) {
        Map<String, TopicImage> topics = mirrored();
        return new MirrorBrokers(parts)
                .storeOffsets(
                        source.groups().stream()
                                .map(group -> group.copy(topics, reports.partitions()))
                                .toList(),
                        isFinal);
    }

    CompletionStage<GroupPlan> planGroups(SourceAdmin source, SourceGroups groups) {
        return source.groupSettings(groups)
                .thenApplyAsync(
                        settings -> new GroupPlan(image, mirror.name(), parts.nodeConfigs(), groups, settings),
                        parts.blocking());
    }

    /**
     * Asks the controller for the plan's changes, except for groups that are at work here. Completes with the refusals, by group.
     *
     * @param errors of {@link #copyOffsets}
     */
    CompletionStage<SortedMap<String, Outcome>> carryOut(GroupPlan plan, Map<String, Errors> errors) {
        SortedMap<String, MirrorChange> changes = new TreeMap<>(plan.changes());
        changes.keySet().removeIf(group -> hasMoved(errors.getOrDefault(group, Errors.NONE)));
        return ask(List.copyOf(changes.values())).thenApply(outcomes -> {
            SortedMap<String, Outcome> refusals = new TreeMap<>();
            Iterator<Outcome> next = outcomes.iterator();
            changes.keySet().forEach(group -> refusals.put(group, next.next()));
            refusals.values().removeIf(Outcome::succeeded);
            return refusals;
        });
    }

    CompletionStage<List<Outcome>> ask(List<MirrorChange> changes) {
        return changes.isEmpty()
                ? CompletableFuture.completedFuture(List.of())
                : controller.changeMirrors(changes, CONTROLLER_TIMEOUT);
    }

    static String explain(String group, Outcome refusal) {
        return "a setting of the group " + group + " is not copied: "
                + Objects.requireNonNullElse(refusal.message(), refusal.error().message());
    }

    /** Whether the group is at work here already, so that waiting would not help. */
    static boolean hasMoved(Errors error) {
        return error == Errors.NON_EMPTY_GROUP
                || error == Errors.GROUP_ID_NOT_FOUND
                || error == CopiedOffsets.OWN_OFFSET_IS_HIGHER;
    }

    /** Why the offsets of a group were not stored. */
    static String explain(String group, Errors error) {
        if (error == CopiedOffsets.OWN_OFFSET_IS_LOWER) {
            return "the group " + group
                    + " has committed lower offsets here than at the source, and would read records again:"
                    + " move it forward with `barnabas group seek`, or delete it here if it was only a trial";
        }
        if (error == CopiedOffsets.OWN_OFFSET_IS_HIGHER) {
            return "the offsets of the group " + group + " are not copied, because it has read further here";
        }
        return "the offsets of the group " + group + " are not copied, because "
                + switch (error) {
                    case NON_EMPTY_GROUP -> "it has members here";
                    case GROUP_ID_NOT_FOUND -> "a group of another kind has its name here";
                    default -> "its coordinator here has not stored them (" + error + ")";
                };
    }
}
