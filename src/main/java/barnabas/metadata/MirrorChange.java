package barnabas.metadata;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import org.apache.kafka.common.Uuid;

/** A change of a mirror that a broker asks the controller for. {@link MirrorUpdates} decides on it. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
@JsonSubTypes({
    @JsonSubTypes.Type(value = MirrorChange.Create.class, name = "create"),
    @JsonSubTypes.Type(value = MirrorChange.Delete.class, name = "delete"),
    @JsonSubTypes.Type(value = MirrorChange.AddTopic.class, name = "add-topic"),
    @JsonSubTypes.Type(value = MirrorChange.AddPartitions.class, name = "add-partitions"),
    @JsonSubTypes.Type(value = MirrorChange.Stop.class, name = "stop"),
    @JsonSubTypes.Type(value = MirrorChange.Promote.class, name = "promote")
})
public sealed interface MirrorChange {
    record Create(MirrorImage mirror) implements MirrorChange {}

    record Delete(String mirror) implements MirrorChange {}

    /** @param sourceClusterId tells the mirror from a former one with the same name */
    record AddTopic(String mirror, String sourceClusterId, Uuid sourceId, NewTopic topic) implements MirrorChange {}

    record AddPartitions(Uuid topicId, int totalCount) implements MirrorChange {}

    /** Ends the copying of a partition for good (rule Y12). */
    record Stop(Uuid topicId, int partition, String reason) implements MirrorChange {}

    /** @param topics empty for all */
    record Promote(String mirror, List<String> topics) implements MirrorChange {}
}
