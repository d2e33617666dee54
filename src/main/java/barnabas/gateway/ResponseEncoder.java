package barnabas.gateway;

import barnabas.records.WireBytes;
import barnabas.records.WireMessage;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Encodes responses as frames. */
final class ResponseEncoder {
    private ResponseEncoder() {}

    static List<WireBytes> frame(RequestParser.Call call, ApiMessage body) {
        if (call.responseVersion() == RequestParser.HEADERLESS) {
            return headerlessToken((SaslAuthenticateResponseData) body);
        }
        ResponseHeaderData header = new ResponseHeaderData().setCorrelationId(call.correlationId());
        short headerVersion = call.api().responseHeaderVersion(call.responseVersion());
        return WireMessage.frame(header, headerVersion, body, call.responseVersion());
    }

    /** Only the next token. If there is an error, the client learns that from the end of the connection. */
    private static List<WireBytes> headerlessToken(SaslAuthenticateResponseData answer) {
        if (answer.errorCode() != Errors.NONE.code()) {
            return List.of();
        }
        byte[] token = answer.authBytes();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + token.length);
        return List.of(
                new WireBytes.InMemory(frame.putInt(token.length).put(token).flip()));
    }

    /** A response with {@code error} for each topic and partition of the request. */
    static List<WireBytes> error(RequestParser.Call call, ApiException error) {
        return frame(call, ErrorResponses.of(call.api(), call.version(), call.body(), error));
    }
}
