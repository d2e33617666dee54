package barnabas.gateway;

import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;

/** Creates responses that say the same error of everything in a request, by Kafka's own rules. */
public final class ErrorResponses {
    private ErrorResponses() {}

    /**
     * A response with {@code error} for each topic and partition of the request. Throws {@link BadRequestException} if
     * Kafka would not have accepted the request at all, for example an ACL for an unknown operation.
     */
    public static ApiMessage of(ApiKeys api, short version, ApiMessage request, ApiException error) {
        ByteBuffer body = MessageUtil.toByteBufferAccessor(request, version).buffer();
        try {
            return AbstractRequest.parseRequest(api, version, new ByteBufferAccessor(body))
                    .request
                    .getErrorResponse(0, error)
                    .data();
        } catch (RuntimeException invalid) {
            throw new BadRequestException(
                    "api=" + api.name + " version=" + version + " invalid: " + invalid.getMessage());
        }
    }
}
