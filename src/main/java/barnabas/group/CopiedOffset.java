package barnabas.group;

import org.apache.kafka.common.Uuid;

/**
 * The position of a group at a mirror's source. For a share group, it is the start offset.
 *
 * @param topicId the id of the copy, in this cluster
 */
public record CopiedOffset(String topic, Uuid topicId, int partition, long offset, String metadata) {}
