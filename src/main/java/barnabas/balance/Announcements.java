package barnabas.balance;

import java.util.List;
import java.util.OptionalLong;

/** Remembers when operators were told that loads will be evened out (rule W7). */
final class Announcements {
    private OptionalLong announcedMs = OptionalLong.empty();

    /** The moves that even out, if they are to be announced now. That happens once, until all have ended. */
    List<Move> takeDue(List<Move> allowed, Plan plan, boolean isDisturbed, long nowMs) {
        List<Move> evening =
                allowed.stream().filter(move -> move.reason().evensOut()).toList();
        if (evening.isEmpty() && plan.moving().isEmpty()) {
            announcedMs = OptionalLong.empty();
        }
        if (evening.isEmpty() || announcedMs.isPresent() || isDisturbed) {
            return List.of();
        }
        announcedMs = OptionalLong.of(nowMs);
        return evening;
    }

    /** 0 without an announcement. */
    long ageMs(long nowMs) {
        return nowMs - announcedMs.orElse(nowMs);
    }
}
