package barnabas.broker;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.protocol.Errors;

/**
 * The fields that all requests on the replication links encode alike. Numbers are big-endian:
 *
 * <pre>
 * text    int16 length, unsigned · UTF-8
 * error   int16, its number in Kafka's protocol
 * </pre>
 */
public final class LinkFields {
    private static final int TEXT_MAX = 0xffff;

    private LinkFields() {}

    /** What {@link #putText} writes after the length. */
    public static byte[] utf8(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > TEXT_MAX) {
            throw new IllegalArgumentException("a name is too long: bytes=" + bytes.length);
        }
        return bytes;
    }

    public static void putText(byte[] text, ByteBuffer out) {
        out.putShort((short) text.length).put(text);
    }

    public static String text(ByteBuffer in) {
        byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** A response that has only an error. */
    public static ByteBuffer encode(Errors error) {
        return ByteBuffer.allocate(Short.BYTES).putShort(error.code()).flip();
    }

    public static Errors error(ByteBuffer in) {
        return Errors.forCode(in.getShort());
    }
}
