package barnabas.controller;

import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MetadataRecord.AclCreated;
import barnabas.metadata.MetadataRecord.AclDeleted;
import barnabas.metadata.MetadataRecord.BrokerConfigChanged;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.ClusterFormed;
import barnabas.metadata.MetadataRecord.DecoySecretChosen;
import barnabas.metadata.MetadataRecord.FeatureLevelRaised;
import barnabas.metadata.MetadataRecord.GroupConfigChanged;
import barnabas.metadata.MetadataRecord.MetadataVotersChosen;
import barnabas.metadata.MetadataRecord.PartitionReassigned;
import barnabas.metadata.MetadataRecord.PartitionsAdded;
import barnabas.metadata.MetadataRecord.ProducerIdsAllocated;
import barnabas.metadata.MetadataRecord.QuotasChanged;
import barnabas.metadata.MetadataRecord.SnapshotBegun;
import barnabas.metadata.MetadataRecord.SnapshotEnded;
import barnabas.metadata.MetadataRecord.TopicConfigChanged;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.MetadataRecord.TopicDeleted;
import barnabas.metadata.MetadataRecord.UserCredentialDeleted;
import barnabas.metadata.MetadataRecord.UserCredentialSet;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Encodes a metadata record as the value of a Kafka record: a CBOR array with three elements.
 *
 * <pre>
 * [ "topic-created", 0, {"id": h'16 bytes', "name": "orders", "partitions": [[0, 1, 2, 3], ...], "configs": {...}} ]
 *    type           version   fields
 *
 * one partition, while a replica moves from broker 3 to broker 4:
 * [ 0,      1, 2, 4, 3, h'48 bytes',      [1, 2, 3],  [4],    [3],      1     ]
 *   number  replicas    directory ids of  initial     adding  removing  epoch
 *                       initial replicas  replicas
 * </pre>
 *
 * <p>Records of older versions have no directory ids. The elements behind the ids are present only if the partition has
 * ever been reassigned. Then the epoch counts how often. From feature level 3 on, they are also present if an operator
 * has placed the replicas. If so, or if the balancer is moving them, two more elements follow: {@code manual} as a
 * boolean, and the {@code reason}, such as {@code "draining"}, or null. From feature level 4 on, the operator's
 * {@code placement} follows as an array, unless it is empty. A partition that a mirror has created has all these
 * elements, and then the first epoch of its {@code era}.
 *
 * <p>The name of the type and the version are part of the format on disk. A class can be renamed, its type cannot. The
 * version must grow when the meaning of a field changes. Thread-safe.
 */
public final class MetadataCodec {
    private static final int VERSION = 0;
    private static final int ENVELOPE_SIZE = 3;

    static final Map<String, Class<? extends MetadataRecord>> TYPES = Map.ofEntries(
            Map.entry("cluster-formed", ClusterFormed.class),
            Map.entry("broker-registered", BrokerRegistered.class),
            Map.entry("broker-removed", MetadataRecord.BrokerRemoved.class),
            Map.entry("topic-created", TopicCreated.class),
            Map.entry("partitions-added", PartitionsAdded.class),
            Map.entry("partition-reassigned", PartitionReassigned.class),
            Map.entry("topic-deleted", TopicDeleted.class),
            Map.entry("topic-config-changed", TopicConfigChanged.class),
            Map.entry("broker-config-changed", BrokerConfigChanged.class),
            Map.entry("group-config-changed", GroupConfigChanged.class),
            Map.entry("producer-ids-allocated", ProducerIdsAllocated.class),
            Map.entry("metadata-voters-chosen", MetadataVotersChosen.class),
            Map.entry("feature-level-raised", FeatureLevelRaised.class),
            Map.entry("user-credential-set", UserCredentialSet.class),
            Map.entry("user-credential-deleted", UserCredentialDeleted.class),
            Map.entry("decoy-secret-chosen", DecoySecretChosen.class),
            Map.entry("acl-created", AclCreated.class),
            Map.entry("acl-deleted", AclDeleted.class),
            Map.entry("quotas-changed", QuotasChanged.class),
            Map.entry("mirror-set", MetadataRecord.MirrorSet.class),
            Map.entry("mirror-deleted", MetadataRecord.MirrorDeleted.class),
            Map.entry("copy-stopped", MetadataRecord.CopyStopped.class),
            Map.entry("era-begun", MetadataRecord.EraBegun.class),
            Map.entry("topics-promoted", MetadataRecord.TopicsPromoted.class),
            Map.entry("source-contacted", MetadataRecord.SourceContacted.class),
            Map.entry("not-copied-listed", MetadataRecord.NotCopiedListed.class),
            Map.entry("copy-positions-seen", MetadataRecord.CopyPositionsSeen.class),
            Map.entry("promotion-noted", MetadataRecord.PromotionNoted.class),
            Map.entry("promoted-topics-deleted", MetadataRecord.PromotedTopicsDeleted.class),
            Map.entry("group-settings-copied", MetadataRecord.GroupSettingsCopied.class),
            Map.entry("snapshot-begun", SnapshotBegun.class),
            Map.entry("snapshot-ended", SnapshotEnded.class));

    private static final Map<Class<? extends MetadataRecord>, String> NAMES =
            TYPES.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));

    private static final ObjectMapper MAPPER =
            CBORMapper.builder().addModule(new MetadataFields()).build();

    private MetadataCodec() {}

    public static byte[] encode(MetadataRecord record) {
        String type = NAMES.get(record.getClass());
        if (type == null) {
            throw new IllegalArgumentException(
                    "metadata record=" + record.getClass().getName() + " has no type");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = MAPPER.createGenerator(bytes)) {
            out.writeStartArray(null, ENVELOPE_SIZE);
            out.writeString(type);
            out.writeNumber(VERSION);
            MAPPER.writeValue(out, record);
            out.writeEndArray();
        } catch (IOException e) {
            throw new IllegalStateException("metadata record=" + type + " cannot be encoded", e);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes the bytes between the buffer's position and its limit, and moves neither.
     *
     * @throws UnsupportedMetadataException if the type or version is unknown, or the bytes are not a metadata record
     */
    public static MetadataRecord decode(ByteBuffer value) {
        byte[] bytes = new byte[value.remaining()];
        value.get(value.position(), bytes);
        try (JsonParser in = MAPPER.createParser(bytes)) {
            String type = in.nextToken() == JsonToken.START_ARRAY ? in.nextTextValue() : null;
            if (type == null) {
                throw new UnsupportedMetadataException("bytes=" + bytes.length + " are not a metadata record");
            }
            int version = in.nextIntValue(-1);
            Class<? extends MetadataRecord> known = TYPES.get(type);
            if (known == null || version != VERSION) {
                throw new UnsupportedMetadataException("metadata record type=" + type + " version=" + version
                        + " is unknown; a newer version of Barnabas is needed to read it");
            }
            in.nextToken();
            return in.readValueAs(known);
        } catch (IOException e) {
            throw new UnsupportedMetadataException("bytes=" + bytes.length + " are not a metadata record", e);
        }
    }
}
