package barnabas.queue;

import barnabas.model.ShareWait;
import barnabas.model.ShareWait.Cause;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out for operators what the records below the cursor wait for (rule Q37). */
final class WaitCauses {
    private WaitCauses() {}

    static List<ShareWait> of(OpenRecords records, DelayedRecords delayed, QueueSettings settings) {
        return Stream.of(
                        allLocksTaken(records, settings),
                        records.longestWaitForKey(),
                        lastDelivery(records),
                        backOff(records),
                        headerDelay(delayed))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<ShareWait> allLocksTaken(OpenRecords records, QueueSettings settings) {
        long locked = records.count(Run.State.LOCKED);
        return locked < settings.locksMax()
                ? Optional.empty()
                : inState(records, Run.State.LOCKED)
                        .findFirst()
                        .map(run -> new ShareWait(Cause.LOCKS, locked, run.first, -1));
    }

    private static Optional<ShareWait> lastDelivery(OpenRecords records) {
        return Optional.ofNullable(records.firstLastDelivery())
                .map(run -> new ShareWait(Cause.LAST_DELIVERY, records.lastDeliveryCount(), run.first, -1));
    }

    private static Optional<ShareWait> backOff(OpenRecords records) {
        return inState(records, Run.State.BACKING_OFF)
                .min(Run.BY_TIME)
                .map(run -> new ShareWait(
                        Cause.BACK_OFF, records.count(Run.State.BACKING_OFF), run.first, run.untilWallMs));
    }

    private static Optional<ShareWait> headerDelay(DelayedRecords delayed) {
        return Optional.ofNullable(delayed.next())
                .map(due -> new ShareWait(Cause.HEADER_DELAY, delayed.size(), due.offset(), due.timeMs()));
    }

    private static Stream<Run> inState(OpenRecords records, Run.State state) {
        return records.all().stream().filter(run -> run.state == state);
    }
}
