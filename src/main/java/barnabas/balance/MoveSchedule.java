package barnabas.balance;

import barnabas.config.BalanceMode;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Says which moves of a plan begin now, and why the others wait (rules W1, W7, W14). */
final class MoveSchedule {
    private final Facts facts;
    private final Plan plan;
    private final List<Move> allowed;
    private final Pauses pauses;
    private final List<Move> announcement;
    private final long sinceAnnouncementMs;

    MoveSchedule(Facts facts, Plan plan, Announcements announcements, long nowMs) {
        this.facts = facts;
        this.plan = plan;
        this.allowed = allowed(plan, facts);
        this.pauses = new Pauses(facts, plan);
        this.announcement = announcements.takeDue(allowed, plan, pauses.isDisturbed(), nowMs);
        this.sinceAnnouncementMs = announcements.ageMs(nowMs);
    }

    /** The moves that the mode allows (rule W1). */
    private static List<Move> allowed(Plan whole, Facts facts) {
        return switch (facts.policy().mode()) {
            case ON -> whole.moves();
            case REPAIR ->
                whole.moves().stream().filter(move -> !move.reason().evensOut()).toList();
            // What operators have asked for must not build on repairs that will not happen.
            case OFF ->
                whole.moves().isEmpty()
                        ? List.of()
                        : Planner.plan(facts, BalanceMode.OFF).moves();
        };
    }

    BalanceDecider.Step step() {
        boolean isCopying = plan.moving().stream().anyMatch(moving -> !moving.isStalled());
        List<Move> beginning = new MoveLimits(
                        facts.seen(), plan.moving(), facts.history().justReceiving())
                .choose(allowed, move -> pauseOf(move) == null && isItsTurn(move, isCopying));
        return new BalanceDecider.Step(
                plan.pausedBy(firstPause()), announcement, Cancellations.of(plan.moving(), facts), beginning);
    }

    /**
     * A move that evens out was planned for the loads after all moves of earlier reasons. So these begin first. Moves of
     * replicas also change leaders, so they end or stall before leaders are evened out.
     */
    private boolean isItsTurn(Move move, boolean isCopying) {
        return !move.reason().evensOut()
                || (move.reason() == allowed.get(0).reason() && (move.leader() == null || !isCopying));
    }

    private @Nullable String pauseOf(Move move) {
        return pauses.of(move, sinceAnnouncementMs);
    }

    private @Nullable String firstPause() {
        return allowed.stream()
                .map(this::pauseOf)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(
                        allowed.size() < plan.moves().size()
                                ? Plan.heldBy(plan.mode().label())
                                : null);
    }

    /** Whether a move waits for nothing but its turn. */
    boolean hasReadyMoves() {
        return allowed.stream().anyMatch(move -> pauseOf(move) == null);
    }

    /** Whether nothing moves, and the mode allows no further move. */
    boolean isIdle() {
        return allowed.isEmpty() && plan.moving().isEmpty();
    }

    boolean hasStuckPartitions() {
        return plan.stuck().stream().anyMatch(stuck -> stuck.partition() != null);
    }
}
