package barnabas.consensus;

/** Opens replicas with the real rules, or with rules of which a test has broken one. */
public final class RuleBook {
    private final Rules rules;

    RuleBook(Rules rules) {
        this.rules = rules;
    }

    public static RuleBook real() {
        return new RuleBook(new Rules());
    }

    /** Breaks rule M7. Only a script gets to the consequences in reasonable time. */
    public static RuleBook forgettingDiscardedLogs() {
        return new RuleBook(new Rules() {
            @Override
            boolean remembersDiscardedLog() {
                return false;
            }
        });
    }

    public RaftNode open(RestoredState opened) {
        return new RaftNode(opened, Settings.DEFAULT, rules);
    }
}
