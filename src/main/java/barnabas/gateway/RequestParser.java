package barnabas.gateway;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Decodes a request and finds the handler of its API, or throws a {@link BadRequestException} that says what is wrong.
 * Thread-safe.
 */
final class RequestParser {
    /** API key, version and correlation id, with which all versions of the header begin. */
    private static final int HEADER_START_BYTES = 8;

    /** The response to a token without a header has none either. */
    static final short HEADERLESS = -1;

    /**
     * A parsed request and what is needed to answer it.
     *
     * @param responseVersion equal to {@code version}, but 0 for an ApiVersions request of an unknown version
     * @param fields a measure of the objects in {@code body}
     */
    record Call(
            ApiKeys api,
            ApiHandler<?, ?> handler,
            short version,
            short responseVersion,
            int correlationId,
            String clientId,
            ApiMessage body,
            int fields) {}

    private final Map<ApiKeys, ApiHandler<?, ?>> handlers = new EnumMap<>(ApiKeys.class);
    private final ServedApis served;

    RequestParser(List<ApiHandler<?, ?>> handlers, ServedApis served) {
        for (ApiHandler<?, ?> handler : handlers) {
            if (this.handlers.put(handler.api(), handler) != null) {
                throw new IllegalArgumentException("api=" + handler.api().name + " has two handlers");
            }
        }
        this.served = served;
    }

    /**
     * Parses any bytes, and throws nothing but {@link BadRequestException}. The result may hold slices of {@code
     * frame}.
     */
    Call parse(ByteBuffer frame) {
        if (frame.remaining() < HEADER_START_BYTES) {
            throw new BadRequestException("request-bytes=" + frame.remaining() + " is shorter than a header");
        }
        short key = frame.getShort(frame.position());
        short version = frame.getShort(frame.position() + 2);
        int correlationId = frame.getInt(frame.position() + 4);
        ApiKeys api = ApiKeys.hasId(key) ? ApiKeys.forId(key) : null;
        ApiHandler<?, ?> handler = api == null ? null : handlers.get(api);
        ServedApis.Range range = api == null ? null : served.range(api);
        if (api == null || handler == null || range == null) {
            throw new UnsupportedApiException("api-key=" + key + " version=" + version + " is not served", frame);
        }
        if (!range.serves(version)) {
            if (api == ApiKeys.API_VERSIONS) {
                // KIP-511: the body cannot be read, but the response tells the client which versions it may use.
                return new Call(api, handler, version, (short) 0, correlationId, "", api.messageType.newRequest(), 0);
            }
            throw new UnsupportedApiException(
                    "api=" + api.name + " version=" + version + " is not served, min=" + range.min() + " max="
                            + range.max(),
                    frame);
        }
        return parseServed(api, handler, version, correlationId, frame);
    }

    /** A token that a client sends without a header after version 0 of SaslHandshake. */
    Call parseHeaderlessToken(ByteBuffer frame) {
        byte[] token = new byte[frame.remaining()];
        frame.get(token);
        ApiHandler<?, ?> handler = handlers.get(ApiKeys.SASL_AUTHENTICATE);
        if (handler == null) {
            throw new BadRequestException("SASL is not served");
        }
        SaslAuthenticateRequestData body = new SaslAuthenticateRequestData().setAuthBytes(token);
        return new Call(ApiKeys.SASL_AUTHENTICATE, handler, (short) 0, HEADERLESS, 0, "", body, 1);
    }

    private static Call parseServed(
            ApiKeys api, ApiHandler<?, ?> handler, short version, int correlationId, ByteBuffer frame) {
        BoundedReader reader = new BoundedReader(frame);
        try {
            RequestHeaderData header = new RequestHeaderData(reader, api.requestHeaderVersion(version));
            ApiMessage body = api.messageType.newRequest();
            body.read(reader, version);
            String clientId = header.clientId() == null ? "" : header.clientId();
            return new Call(api, handler, version, version, correlationId, clientId, body, reader.fields());
        } catch (RuntimeException e) {
            // The generated readers throw plain RuntimeExceptions for invalid input.
            throw new BadRequestException("api=" + api.name + " version=" + version + " malformed: " + e.getMessage());
        }
    }
}
