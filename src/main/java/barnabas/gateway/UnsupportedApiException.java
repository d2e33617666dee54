package barnabas.gateway;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Thrown for a request whose API or version this broker does not serve. The client repeats it on each new connection
 * for as long as it runs, so it is logged only once for each address.
 */
final class UnsupportedApiException extends BadRequestException {
    private static final long serialVersionUID = 1;

    /** The client id follows the API key, version and correlation id, except in the first version of the header. */
    private static final int CLIENT_ID_AT = 8;

    private static final int CLIENT_ID_MAX = 100;

    private final String clientId;

    UnsupportedApiException(String message, ByteBuffer frame) {
        super(message);
        this.clientId = clientId(frame);
    }

    private static String clientId(ByteBuffer frame) {
        int start = frame.position() + CLIENT_ID_AT + Short.BYTES;
        int length = frame.limit() < start ? 0 : frame.getShort(start - Short.BYTES);
        if (length <= 0 || length > frame.limit() - start) {
            return "";
        }
        byte[] text = new byte[Math.min(length, CLIENT_ID_MAX)];
        frame.get(start, text);
        return new String(text, StandardCharsets.UTF_8);
    }

    /** The client id, empty if the request has none. */
    String clientId() {
        return clientId;
    }
}
