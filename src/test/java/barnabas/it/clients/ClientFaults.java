package barnabas.it.clients;

import java.util.Set;

/** The cases that a client also fails on Apache Kafka. {@code docs/reference/compatibility.md} lists them. */
final class ClientFaults {
    private ClientFaults() {}

    /** @param role the name of a producer, or {@link Trial#CONSUMER} */
    static boolean failsOnKafka(Library library, Situation situation, String role) {
        boolean overlaps = role.endsWith("overlapping");
        boolean leaderChanges = situation == Situation.HAND_OVER || situation == Situation.KILLED_LEADER;
        return switch (library) {
            case JAVA, LIBRDKAFKA, KAFKA_PYTHON -> false;
            case KAFKAJS -> overlaps || (situation == Situation.KILLED_LEADER && !role.equals(Trial.CONSUMER));
            case PLATFORMATIC -> role.equals(Trial.CONSUMER)
                    ? Set.of(Situation.TOPIC_CREATED_AGAIN, Situation.ADDED_PARTITIONS, Situation.KILLED_LEADER)
                            .contains(situation)
                    : overlaps && leaderChanges;
        };
    }
}
