package barnabas.model;

import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * What a leader and a share source say about last deliveries, in a tagged field of ShareFetch (rule Q39). Other brokers
 * ignore the field, and other clients never get it.
 */
public enum LastDeliveryHint {
    /** The message has no such field. */
    NONE(0),
    /** In a request: the member has records of other brokers, or may get some. */
    DECLINE(1),
    /** In a request: the member has no records, asks no other broker, and wants nothing but a last delivery. */
    REQUEST(2),
    /** In a response: a last delivery waits for a member without records. */
    WAITING(3),
    /** In a response: the same, and the leader has chosen this member to finish its records. */
    DRAIN(4);

    /** Kafka numbers its tags from 0 on. */
    public static final int TAG = 20_000;

    private final byte code;

    LastDeliveryHint(int code) {
        this.code = (byte) code;
    }

    public static LastDeliveryHint in(Message message) {
        for (RawTaggedField field : message.unknownTaggedFields()) {
            for (LastDeliveryHint hint : values()) {
                if (field.tag() == TAG && field.size() == 1 && field.data()[0] == hint.code) {
                    return hint;
                }
            }
        }
        return NONE;
    }

    public <M extends Message> M addTo(M message) {
        if (this != NONE) {
            message.unknownTaggedFields().add(new RawTaggedField(TAG, new byte[] {code}));
        }
        return message;
    }
}
