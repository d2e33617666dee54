package barnabas.client.net;

import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * One request to a broker.
 *
 * @param versionMax the newest version that {@code body} can build; the broker may know only older ones
 * @param body builds the request when the version is known
 * @param timeoutMs the client closes the connection if the response takes longer
 * @param answered false if the broker sends no response, as with {@code acks=0}. The reply then gets an empty response
 *     as soon as the connection has taken the request
 */
public record Call(ApiKeys api, int versionMax, Body body, long timeoutMs, boolean answered, Reply reply) {
    /** Builds the request. */
    @FunctionalInterface
    public interface Body {
        ApiMessage of(short version);
    }

    /** Receives the response or the failure. Exactly one of the two methods is called, once, in the loop. */
    public interface Reply {
        void on(ApiMessage response, short version);

        void onFailure(RequestFailure failure);
    }

    public static Call of(ApiKeys api, int versionMax, Body body, long timeoutMs, Reply reply) {
        return new Call(api, versionMax, body, timeoutMs, true, reply);
    }
}
