package barnabas.mirror;

import java.util.Map;
import org.apache.kafka.common.Uuid;

/**
 * What the source has said about the topics that a mirror has asked for. One that it does not know is in neither map.
 *
 * @param refusals by topic, why the mirror cannot copy it, such as a missing permission
 */
public record SourceTopics(String clusterId, Map<String, Topic> topics, Map<String, String> refusals) {
    /** A topic at the source, with the replicas of its first partition. */
    public record Topic(Uuid id, int partitions, int replicas, SourceSettings settings) {}
}
