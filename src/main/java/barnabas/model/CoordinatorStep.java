package barnabas.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a coordinator has to do after one input: first send the answers, then append the writes.
 *
 * @param <R> a response
 * @param <W> a write
 */
public interface CoordinatorStep<R, W extends CoordinatorStep.Records<R>> {
    /** The response to the request with this ticket. */
    interface Response<R> {
        long ticket();

        /** Null if the client's connection has to be closed without a response. */
        @Nullable R response();
    }

    /** A write: records that must be appended together. */
    interface Records<R> {
        List<?> records();

        /** Responses that are true as soon as the records are committed. If the write fails, the callers get an error. */
        List<? extends Response<R>> answersOnCommit();
    }

    List<? extends Response<R>> answers();

    List<W> writes();
}
