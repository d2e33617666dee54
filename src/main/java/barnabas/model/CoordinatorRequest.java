package barnabas.model;

import org.apache.kafka.common.protocol.Errors;

/**
 * A request that a coordinator decides on.
 *
 * @param <R> its response
 */
public interface CoordinatorRequest<R> {
    /** A response that has only {@code error}, in the format for this request. */
    R refused(Errors error);

    /** Whether the request never writes anything. */
    default boolean onlyReads() {
        return false;
    }
}
