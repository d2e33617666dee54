package barnabas.metadata;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/**
 * What a mirror knows of a topic that it has created. The topic keeps this after its promotion, until the mirror is deleted.
 *
 * @param sourceId the topic's id at the source
 * @param stops by partition, why it is not copied any more (rule Y12)
 */
public record MirroredTopic(String mirror, Uuid sourceId, Map<Integer, String> stops) {
    public MirroredTopic {
        stops = Map.copyOf(stops);
    }

    /** A topic without stops. */
    public MirroredTopic(String mirror, Uuid sourceId) {
        this(mirror, sourceId, Map.of());
    }

    /** The sentence that refuses a change of a topic before its promotion (rule Y9). */
    public static String readOnly(String topic, String mirror) {
        return "The topic '" + topic + "' is a copy that the mirror '" + mirror
                + "' keeps equal to its source. It is read-only until `barnabas mirror promote`.";
    }

    MirroredTopic withStop(int partition, String reason) {
        Map<Integer, String> more = new HashMap<>(stops);
        more.put(partition, reason);
        return new MirroredTopic(mirror, sourceId, more);
    }
}
