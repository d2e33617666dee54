package barnabas.coordinator;

import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

/** The values of Kafka's coordinator records: a version in two bytes, then a message in that version. */
public final class VersionedValues {
    private VersionedValues() {}

    /** Fills an empty message, and returns it. */
    public static <M extends ApiMessage> M read(M value, ByteBuffer bytes) {
        ByteBuffer rest = bytes.duplicate();
        short version = rest.getShort();
        value.read(new ByteBufferAccessor(rest), version);
        return value;
    }
}
