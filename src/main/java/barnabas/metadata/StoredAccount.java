package barnabas.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import org.apache.kafka.common.Uuid;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * The part of a mirror's account that outlasts a restart and the death of its source (rule Y25).
 *
 * @param positions by topic and partition
 * @param deletedTopics the names of topics that were deleted here after a planned promotion, and are not copied again (rule Y21)
 * @param groupSettings by group, the settings that the mirror has set (rule Y26)
 */
public record StoredAccount(
        SourceContact contact,
        NotCopied notCopied,
        PMap<Uuid, PMap<Integer, CopyPosition>> positions,
        PMap<Uuid, Promotion> promotions,
        PSet<String> deletedTopics,
        PMap<String, Map<String, String>> groupSettings) {
    /** Limit for the positions or names in one record, which keeps it far smaller than a batch may be. */
    public static final int PER_RECORD_MAX = 1000;

    static final StoredAccount EMPTY = new StoredAccount(
            SourceContact.NONE,
            NotCopied.NOTHING,
            HashTreePMap.empty(),
            HashTreePMap.empty(),
            HashTreePSet.empty(),
            HashTreePMap.empty());

    public CopyPosition position(Uuid topicId, int partition) {
        return positionsOf(topicId).getOrDefault(partition, CopyPosition.unknown(partition));
    }

    /** The positions of the partitions that the mirror has created. */
    public List<CopyPosition> positions(TopicImage topic) {
        return topic.copiedPartitions().stream()
                .map(number -> position(topic.id(), number))
                .toList();
    }

    private PMap<Integer, CopyPosition> positionsOf(Uuid topicId) {
        return positions.getOrDefault(topicId, HashTreePMap.empty());
    }

    public Map<String, String> settingsOf(String group) {
        return groupSettings.getOrDefault(group, Map.of());
    }

    StoredAccount with(SourceContact changed) {
        return new StoredAccount(changed, notCopied, positions, promotions, deletedTopics, groupSettings);
    }

    StoredAccount with(NotCopied changed) {
        return new StoredAccount(contact, changed, positions, promotions, deletedTopics, groupSettings);
    }

    StoredAccount withPositions(Uuid topicId, List<CopyPosition> changed) {
        PMap<Integer, CopyPosition> ofTopic = positionsOf(topicId);
        for (CopyPosition position : changed) {
            ofTopic = ofTopic.plus(position.partition(), position);
        }
        return new StoredAccount(
                contact, notCopied, positions.plus(topicId, ofTopic), promotions, deletedTopics, groupSettings);
    }

    StoredAccount withPromotion(List<Uuid> topicIds, Promotion promotion) {
        PMap<Uuid, Promotion> more = promotions;
        for (Uuid id : topicIds) {
            more = more.plus(id, promotion);
        }
        return new StoredAccount(contact, notCopied, positions, more, deletedTopics, groupSettings);
    }

    StoredAccount withDeleted(List<String> names) {
        return new StoredAccount(
                contact, notCopied, positions, promotions, deletedTopics.plusAll(names), groupSettings);
    }

    StoredAccount withGroupSettings(String group, Map<String, String> settings) {
        return new StoredAccount(
                contact,
                notCopied,
                positions,
                promotions,
                deletedTopics,
                settings.isEmpty() ? groupSettings.minus(group) : groupSettings.plus(group, Map.copyOf(settings)));
    }

    /** After a forced promotion, which is how a drill goes, a deleted topic is copied anew. */
    StoredAccount without(TopicImage topic) {
        Promotion promotion = promotions.get(topic.id());
        return new StoredAccount(
                contact,
                notCopied,
                positions.minus(topic.id()),
                promotions.minus(topic.id()),
                promotion == null || promotion.forced() ? deletedTopics : deletedTopics.plus(topic.name()),
                groupSettings);
    }

    /** The records of a snapshot. An empty account has none, so a cluster below its feature level writes none. */
    List<MetadataRecord> records(String mirror) {
        List<MetadataRecord> records = new ArrayList<>();
        if (!contact.equals(SourceContact.NONE)) {
            records.add(new MetadataRecord.SourceContacted(mirror, contact));
        }
        if (!notCopied.equals(NotCopied.NOTHING)) {
            records.add(new MetadataRecord.NotCopiedListed(mirror, notCopied));
        }
        positions.forEach((topicId, ofTopic) -> ofTopic.values().stream()
                .gather(Gatherers.windowFixed(PER_RECORD_MAX))
                .forEach(some -> records.add(new MetadataRecord.CopyPositionsSeen(mirror, topicId, some))));
        promotions.forEach((topicId, promotion) ->
                records.add(new MetadataRecord.PromotionNoted(mirror, List.of(topicId), promotion)));
        deletedTopics.stream()
                .gather(Gatherers.windowFixed(PER_RECORD_MAX))
                .forEach(names -> records.add(new MetadataRecord.PromotedTopicsDeleted(mirror, names)));
        groupSettings.forEach(
                (group, settings) -> records.add(new MetadataRecord.GroupSettingsCopied(mirror, group, settings)));
        return records;
    }
}
