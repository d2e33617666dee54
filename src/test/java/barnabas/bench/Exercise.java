package barnabas.bench;

/** What is measured in each turn. */
public interface Exercise {
    /**
     * Whether the same running brokers serve all turns of a contender. If not, each turn starts its own, and there is
     * no {@link Bout#cluster}.
     */
    default boolean isOnRunningBrokers() {
        return true;
    }

    /**
     * Whether the figures depend on how long the brokers have had this load, because Java compiles what runs often. If
     * so, turns that do not count come first.
     */
    default boolean needsWarmBrokers() {
        return false;
    }

    /** Exercises with the same name for their load share a warm-up. Empty if this one needs its own. */
    default String load() {
        return "";
    }

    /** How many turns of this exercise stand for a usual one. */
    default int shortTurns() {
        return 1;
    }

    /** Runs before a contender's first turn, and writes the data that the turns read. */
    default void prepare(Bout bout) throws Exception {}

    Outcome turn(Bout bout) throws Exception;

    /** A turn that does not count. It may be shorter. */
    default void warmUp(Bout bout) throws Exception {
        turn(bout);
    }

    /** Runs after a contender's last turn, and deletes what {@link #prepare} has written. */
    default void finish(Bout bout) throws Exception {}
}
