package barnabas.model;

import org.apache.kafka.common.internals.Topic;

/** The topics in which brokers keep their own state. Use this class, because Kafka's {@code Topic} does not know all. */
public final class InternalTopicNames {
    /** The topic of the schema registry (rule R1). */
    public static final String SCHEMAS = "__barnabas_schemas";

    private InternalTopicNames() {}

    public static boolean isInternal(String topic) {
        return isOfCoordinators(topic) || topic.equals(SCHEMAS);
    }

    /** The topics of groups and of transactions, which Kafka has too. */
    public static boolean isOfCoordinators(String topic) {
        return Topic.isInternal(topic);
    }
}
