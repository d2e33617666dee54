package barnabas.balance;

import barnabas.model.BrokerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far a reassignment is (rule W15).
 *
 * @param receivers the brokers that get a replica, and are not in sync yet
 * @param copiedBytes with several new replicas, their mean
 * @param throttle null if nothing limits the copy
 * @param stall null while the move makes progress
 */
public record MoveProgress(
        List<BrokerId> receivers,
        long copiedBytes,
        @Nullable MoveThrottle throttle,
        @Nullable Stall stall) {
    /**
     * Why a move makes no progress.
     *
     * @param isHung whether nothing has explained it for so long that a new beginning is the best hope
     */
    public record Stall(String description, boolean isHung) {}
}
