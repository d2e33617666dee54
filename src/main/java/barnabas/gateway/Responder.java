package barnabas.gateway;

import barnabas.records.WireBytes;
import java.net.InetSocketAddress;
import java.util.List;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Encodes what the handlers answer, and puts it into the connection's {@link ResponseQueue}. Used by the connection's
 * thread only.
 */
final class Responder {
    /** What becomes of the connection. */
    enum Next {
        CONTINUE,
        /** The client gets the responses that are ready, and nothing more. */
        CLOSE,
        /** The same, and the client gets time to read why. */
        REFUSE
    }

    private final ListenerContext shared;
    private final InetSocketAddress peer;
    private final ResponseQueue responses;
    private final Throttle throttle;

    Responder(ListenerContext shared, InetSocketAddress peer, ResponseQueue responses, Throttle throttle) {
        this.shared = shared;
        this.peer = peer;
        this.responses = responses;
        this.throttle = throttle;
    }

    Next respond(PendingRequest pending, PendingRequest.Answer answer) {
        return switch (answer) {
            case PendingRequest.Answer.Response response -> send(pending, response.body());
            case PendingRequest.Answer.Encoded encoded -> sendEncoded(pending, encoded);
            case PendingRequest.Answer.Refusal refusal -> {
                send(pending, refusal.body());
                yield end(refusal.reason(), Next.REFUSE);
            }
            case PendingRequest.Answer.Refused refused -> sendError(pending, refused.error());
            case PendingRequest.Answer.Nothing _ -> {
                throttle.onAnswered(pending.call(), pending.requestBytes(), null);
                yield send(pending, List.of());
            }
            case PendingRequest.Answer.Disconnect disconnect -> end(disconnect.reason(), Next.CLOSE);
            case PendingRequest.Answer.Failure failure -> sendFailure(pending, failure.cause());
        };
    }

    private Next end(@Nullable String reason, Next how) {
        shared.log().warn(peer, "closed: " + reason);
        return how;
    }

    private Next send(PendingRequest pending, ApiMessage body) {
        throttle.onAnswered(pending.call(), pending.requestBytes(), body);
        return encodeAndSend(pending, body);
    }

    /** The response is encoded again if it has to say that the client must wait. */
    private Next sendEncoded(PendingRequest pending, PendingRequest.Answer.Encoded encoded) {
        if (throttle.countsTime()) {
            throttle.recordBusyTime(encoded.busyNanos());
        }
        throttle.onAnswered(pending.call(), pending.requestBytes(), encoded.body());
        return ThrottleTimes.get(encoded.body()) == 0
                ? send(pending, encoded.frame())
                : encodeAndSend(pending, encoded.body());
    }

    private Next encodeAndSend(PendingRequest pending, ApiMessage body) {
        List<WireBytes> frame;
        try {
            frame = ResponseEncoder.frame(pending.call(), body);
        } catch (RuntimeException e) { // the body has a field that this version lacks
            return sendFailure(pending, e);
        }
        return send(pending, frame);
    }

    private Next sendFailure(PendingRequest pending, Throwable cause) {
        if (cause instanceof BadRequestException) {
            return end(cause.getMessage(), Next.CLOSE);
        }
        RequestParser.Call call = pending.call();
        shared.meters().request(call.api()).failed();
        shared.log().error(peer, "api=" + call.api().name + " version=" + call.version() + " failed", cause);
        return sendError(pending, Errors.UNKNOWN_SERVER_ERROR.exception());
    }

    private Next sendError(PendingRequest pending, ApiException error) {
        List<WireBytes> frame;
        try {
            frame = ResponseEncoder.error(pending.call(), error);
        } catch (RuntimeException e) {
            return end("error=" + Errors.forException(error) + " cannot be sent: " + e.getMessage(), Next.CLOSE);
        }
        return send(pending, frame);
    }

    private Next send(PendingRequest pending, List<WireBytes> frame) {
        long before = responses.heldBytes();
        responses.onAnswered(pending, frame);
        long sent = responses.heldBytes() - before;
        shared.responses().acquire(sent);
        throttle.onResponseEncoded(pending.call(), sent);
        shared.meters().request(pending.call().api()).answered(pending.requestBytes(), sent, pending.ageNanos());
        return Next.CONTINUE;
    }
}
