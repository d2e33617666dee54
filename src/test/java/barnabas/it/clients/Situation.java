package barnabas.it.clients;

import java.time.Duration;

/** What happens between the first records of a client and its further ones, or while it sends those. */
enum Situation {
    /** The producers pause for longer than {@code producer.id.expiration.ms}. */
    FORGOTTEN_PRODUCER,
    /** Brokers forget a producer at each check if its records seem old enough. */
    OLD_TIMESTAMPS,
    TOPIC_CREATED_AGAIN,
    ADDED_PARTITIONS,
    HAND_OVER,
    KILLED_LEADER;

    long recordAgeMs() {
        return this == OLD_TIMESTAMPS ? Duration.ofDays(2).toMillis() : 0;
    }

    /**
     * By default, most clients would notice new partitions after five minutes. A consumer of kafka-python that has
     * rebalanced while its topic was missing can stall, probably for the same time.
     */
    long metadataAgeMs(Library library) {
        boolean hasToNotice =
                this == ADDED_PARTITIONS || (this == TOPIC_CREATED_AGAIN && library == Library.KAFKA_PYTHON);
        return hasToNotice ? 1000 : 0;
    }
}
