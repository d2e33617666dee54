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

    /** The topics are promoted copies with gaps, in which the source's producers had the ids that the clients get. */
    PROMOTED_TOPIC,
    HAND_OVER,
    /** A broker that leads hundreds of busy partitions gets SIGTERM, and hands them over in waves. */
    STOPPED_LEADER,
    KILLED_LEADER,
    /** A leader answers nothing and resets no connection, until its machine comes back without it. */
    VANISHED_MACHINE;

    boolean losesBroker() {
        return this == STOPPED_LEADER || this == KILLED_LEADER || this == VANISHED_MACHINE;
    }

    long recordAgeMs() {
        return this == OLD_TIMESTAMPS ? Duration.ofDays(2).toMillis() : 0;
    }

    /** By default, most clients would notice new partitions after five minutes. */
    long metadataAgeMs() {
        return this == ADDED_PARTITIONS ? 1000 : 0;
    }
}
