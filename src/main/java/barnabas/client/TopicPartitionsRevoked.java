package barnabas.client;

import org.apache.kafka.common.TopicPartition;
import scala.collection.immutable.Set;

/** The source has released or lost these partitions. */
public record TopicPartitionsRevoked(Subscription sub, Set<TopicPartition> topicPartitions)
        implements ConsumerRebalanceEvent {}
