package barnabas.metadata;

import barnabas.model.Outcome;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Something about a topic of the source that an operator should know. */
public record TopicProblem(String topic, Kind kind, String reason) {
    public enum Kind {
        /** A topic of this name exists here, and is not this mirror's. */
        CONFLICT,
        /** The source or this cluster refuses what the copy needs. */
        REFUSED,
        /** The topic is copied without a setting that it has at the source. */
        SETTING,
        /** The topic is copied, but perhaps not as the operator expects. */
        WARNING;

        /** Whether records may be missing here. */
        public boolean preventsCopy() {
            return this == CONFLICT || this == REFUSED;
        }
    }

    public static TopicProblem refusedSetting(String topic, Outcome refusal) {
        return new TopicProblem(topic, Kind.SETTING, "a setting is not copied: " + refusal.message());
    }

    /** Sentences for a promotion's list. */
    public static List<String> sentences(List<TopicProblem> problems) {
        return byReason(
                problems.stream()
                        .sorted(Comparator.comparing(TopicProblem::kind).thenComparing(TopicProblem::topic))
                        .toList(),
                TopicProblem::topic,
                each -> (each.kind.preventsCopy() ? " (not copied): " : ": ") + each.reason);
    }

    /** One sentence for each reason, which begins with its topics. A setting of the source's brokers concerns all of them. */
    public static <T> List<String> byReason(List<T> problems, Function<T, String> topic, Function<T, String> reason) {
        return problems.stream()
                .collect(Collectors.groupingBy(
                        reason, LinkedHashMap::new, Collectors.mapping(topic, Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(each -> each.getValue() + each.getKey())
                .toList();
    }
}
