package barnabas.it.clients;

import java.util.Set;

/** What goes wrong for a client on Apache Kafka too. {@code docs/reference/compatibility.md} has the causes. */
final class ClientFaults {
    private static final Set<Finding> NONE = Set.of();
    private static final Set<Finding> ANY = Set.of(Finding.values());

    private ClientFaults() {}

    /**
     * The findings that are not asserted.
     *
     * @param role the name of a producer, or {@link Trial#CONSUMER}
     */
    static Set<Finding> of(Library library, Situation situation, String role) {
        return role.equals(Trial.CONSUMER)
                ? ofConsumer(library, situation)
                : ofProducer(library, situation, role.endsWith("overlapping"));
    }

    private static Set<Finding> ofProducer(Library library, Situation situation, boolean overlaps) {
        boolean leaderChanges = situation == Situation.HAND_OVER || situation.losesBroker();
        return switch (library) {
            case JAVA, LIBRDKAFKA, KAFKA_PYTHON -> NONE;
            case KAFKAJS -> leaderChanges ? ANY : overlaps ? Set.of(Finding.REORDERED) : NONE;
            case PLATFORMATIC -> {
                if (overlaps) {
                    yield leaderChanges ? ANY : Set.of(Finding.REORDERED);
                }
                yield situation == Situation.HAND_OVER ? Set.of(Finding.STALLED) : NONE;
            }
        };
    }

    private static Set<Finding> ofConsumer(Library library, Situation situation) {
        boolean stalls = switch (library) {
            case JAVA, LIBRDKAFKA -> situation == Situation.TOPIC_CREATED_AGAIN;
            case KAFKA_PYTHON, KAFKAJS -> false;
            case PLATFORMATIC ->
                situation == Situation.TOPIC_CREATED_AGAIN
                        || situation == Situation.ADDED_PARTITIONS
                        || situation.losesBroker();
        };
        return stalls ? Set.of(Finding.STALLED) : NONE;
    }
}
