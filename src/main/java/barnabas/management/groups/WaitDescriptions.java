package barnabas.management.groups;

import barnabas.model.ShareWait;
import java.time.Instant;

/** Says in words what the records of a share partition wait for, for the commands and the console (rule Q37). */
final class WaitDescriptions {
    private WaitDescriptions() {}

    static GroupViews.ShareWaiting view(ShareWait wait) {
        return new GroupViews.ShareWaiting(
                wait.cause().label(),
                wait.records(),
                wait.offset(),
                wait.timeMs() < 0 ? null : wait.timeMs(),
                describe(wait));
    }

    private static String describe(ShareWait wait) {
        String waiting = wait.records() == 1 ? "1 record waits" : wait.records() + " records wait";
        String offset = "offset " + wait.offset();
        Instant time = Instant.ofEpochMilli(wait.timeMs());
        return switch (wait.cause()) {
            case LOCKS -> "all " + wait.records() + " locks are taken, the first at " + offset;
            case KEY -> waiting + " for the record at " + offset + ", which has the same key";
            case LAST_DELIVERY -> waiting + " for a last delivery, the first at " + offset;
            case BACK_OFF -> waiting + " for a back-off; " + offset + " is due next, at " + time;
            case HEADER_DELAY -> waiting + " for the time in a header; " + offset + " is due next, at " + time;
            case GROUP_DELAY -> waiting + " for the group's delay; " + offset + " is due next, at " + time;
            case FUTURE_TIMESTAMP -> waiting + " because " + offset + " has a timestamp in the future: " + time;
            case TRANSACTION -> waiting + " for an open transaction that begins at " + offset;
        };
    }
}
