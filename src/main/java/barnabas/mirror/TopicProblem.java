package barnabas.mirror;

/** Something about a topic of the source that an operator should know. */
public record TopicProblem(String topic, Kind kind, String reason) {
    public enum Kind {
        /** A topic of this name exists here, and is not this mirror's. */
        CONFLICT,
        /** The source or this cluster refuses what the copy needs. */
        REFUSED,
        /** The topic is copied, but perhaps not as the operator expects. */
        WARNING
    }
}
