package barnabas.client;

import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import scala.jdk.javaapi.CollectionConverters;

/** A message to the actor that {@link AutoSubscription#withRebalanceListener} names. */
public sealed interface ConsumerRebalanceEvent permits TopicPartitionsAssigned, TopicPartitionsRevoked {
    Subscription sub();

    /** The partitions that have changed, as a set of Scala, which is the type that Alpakka Kafka has here. */
    scala.collection.immutable.Set<TopicPartition> topicPartitions();

    /** The partitions that have changed. */
    default Set<TopicPartition> getTopicPartitions() {
        return CollectionConverters.asJava(topicPartitions());
    }
}
