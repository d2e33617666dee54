package barnabas.model;

import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The coordinator's answer to a leader that opens a share partition (rule Q7).
 *
 * @param state committed, with a new token and with its base. Null after an error
 */
public record OpenedShare(Errors error, @Nullable ShareState state) {
    public static OpenedShare refused(Errors error) {
        return new OpenedShare(error, null);
    }
}
