package barnabas.client;

import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;

/** Failures of the client, for tests in other packages. */
public final class ClientFailures {
    private ClientFailures() {}

    /** The broker has never got the request. */
    public static ClientException unsent(Throwable cause) {
        return ClientException.of(Failure.of(Remedy.RETRY, "not sent", cause));
    }

    /** The broker may have carried out the request. */
    public static ClientException unanswered(Throwable cause) {
        return ClientException.of(Failure.of(Remedy.UNKNOWN_OUTCOME, "not answered", cause));
    }
}
