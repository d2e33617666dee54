package barnabas.client;

import org.apache.kafka.common.TopicPartition;
import scala.collection.immutable.Set;

/** The group has assigned these partitions to the source. */
public record TopicPartitionsAssigned(Subscription sub, Set<TopicPartition> topicPartitions)
        implements ConsumerRebalanceEvent {}
