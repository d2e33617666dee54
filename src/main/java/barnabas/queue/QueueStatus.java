package barnabas.queue;

import barnabas.model.ShareStatus;
import barnabas.model.ShareWait;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of an open share partition, for operators (rule Q37).
 *
 * @param oldestOffset the first available, locked or waiting record, or else the cursor
 * @param nextDueMs the time of the first delayed record; {@link Now#NEVER} if none is known
 * @param fullReason why the cursor waits at a limit
 * @param deadLettersBlocked why dead letters cannot be written
 */
public record QueueStatus(
        ShareStatus.Records records,
        long oldestOffset,
        long nextDueMs,
        @Nullable String fullReason,
        @Nullable String deadLettersBlocked,
        List<ShareWait> waits) {}
