package barnabas.mirror;

import barnabas.model.Outcome;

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
}
