package barnabas.metadata;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** A change of a mirror that a broker asks the controller for. {@link MirrorUpdates} decides on it. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
@JsonSubTypes({
    @JsonSubTypes.Type(value = MirrorChange.Create.class, name = "create"),
    @JsonSubTypes.Type(value = MirrorChange.Update.class, name = "update"),
    @JsonSubTypes.Type(value = MirrorChange.CopySettings.class, name = "copy-settings"),
    @JsonSubTypes.Type(value = MirrorChange.Delete.class, name = "delete"),
    @JsonSubTypes.Type(value = MirrorChange.AddTopic.class, name = "add-topic"),
    @JsonSubTypes.Type(value = MirrorChange.AddPartitions.class, name = "add-partitions"),
    @JsonSubTypes.Type(value = MirrorChange.BeginEra.class, name = "begin-era"),
    @JsonSubTypes.Type(value = MirrorChange.Stop.class, name = "stop"),
    @JsonSubTypes.Type(value = MirrorChange.Promote.class, name = "promote"),
    @JsonSubTypes.Type(value = MirrorChange.NoteContact.class, name = "note-contact"),
    @JsonSubTypes.Type(value = MirrorChange.ListNotCopied.class, name = "list-not-copied"),
    @JsonSubTypes.Type(value = MirrorChange.NotePositions.class, name = "note-positions"),
    @JsonSubTypes.Type(value = MirrorChange.CopyGroupSettings.class, name = "copy-group-settings")
})
public sealed interface MirrorChange {
    record Create(MirrorImage mirror) implements MirrorChange {}

    /** Null leaves a value as it is. Topics that are copied already stay so. */
    record Update(
            String mirror,
            @Nullable String topics,
            @Nullable String exclude,
            @Nullable Long throttle) implements MirrorChange {}

    record Delete(String mirror) implements MirrorChange {}

    /**
     * Creates the copy of a topic.
     *
     * @param sourceClusterId tells the mirror from a former one with the same name
     */
    record AddTopic(String mirror, String sourceClusterId, Uuid sourceId, NewTopic topic) implements MirrorChange {}

    record AddPartitions(Uuid topicId, int totalCount) implements MirrorChange {}

    /**
     * Changes settings of a copy.
     *
     * @param changes a null value returns a setting to this cluster's default
     */
    record CopySettings(Uuid topicId, Map<String, @Nullable String> changes) implements MirrorChange {}

    /**
     * A leader wants other voters (rule Y5).
     *
     * @param replicasEpoch {@link PartitionImage#epoch} in the image of the leader's broker
     */
    record BeginEra(
            Uuid topicId, int partition, int leaderEpoch, int replicasEpoch, List<PartitionImage.Founder> voters)
            implements MirrorChange {}

    /** Ends the copying of a partition for good (rule Y12). */
    record Stop(Uuid topicId, int partition, String reason) implements MirrorChange {}

    /**
     * Makes copies ordinary topics.
     *
     * @param topics empty for all
     * @param how null from a broker of release 0.3.0
     */
    record Promote(
            String mirror, List<String> topics, @Nullable Promotion how) implements MirrorChange {}

    /** The changes of a mirror's account, which {@link AccountUpdates} decides. They need {@link FeatureLevel#MIRROR_ACCOUNTS}. */
    sealed interface OfAccount extends MirrorChange {
        String mirror();
    }

    record NoteContact(String mirror, SourceContact contact) implements OfAccount {}

    record ListNotCopied(String mirror, NotCopied notCopied) implements OfAccount {}

    /**
     * Adds what was seen of some partitions.
     *
     * @param isAfterPromotion whether a planned promotion has found these afterwards. Nothing else changes a promoted topic's */
    record NotePositions(String mirror, Uuid topicId, List<CopyPosition> positions, boolean isAfterPromotion)
            implements OfAccount {}

    /**
     * Lets a group follow its source.
     *
     * @param wanted all settings that the group is to have from its source (rule Y26) */
    record CopyGroupSettings(String mirror, String group, Map<String, String> wanted) implements OfAccount {}
}
