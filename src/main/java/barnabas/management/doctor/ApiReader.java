package barnabas.management.doctor;

import barnabas.management.http.ViewReader;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;

/** Sends GET requests to a management port, and waits for their responses. */
public interface ApiReader {
    /** A request has failed. The message is a sentence for the user. */
    final class RequestFailed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Stands for the status if there was no response. */
        public static final int NO_RESPONSE = 0;

        private final int status;

        public RequestFailed(int status, String sentence) {
            super(sentence, null, false, false);
            this.status = status;
        }

        int status() {
            return status;
        }

        public String sentence() {
            return String.valueOf(getMessage());
        }
    }

    /** Returns the body of the response. Throws {@link RequestFailed} if that is an error, or if there is none. */
    JsonNode get(String path) throws InterruptedException;

    /** The same as one of the records in which the management port defines its responses. */
    default <T> T get(String path, Class<T> view) throws InterruptedException {
        try {
            return ViewReader.read(get(path), view);
        } catch (JsonProcessingException e) {
            throw new RequestFailed(RequestFailed.NO_RESPONSE, "The response to " + path + " is not that of a broker.");
        }
    }
}
