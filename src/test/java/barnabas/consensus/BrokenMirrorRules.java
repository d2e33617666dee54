package barnabas.consensus;

/** Each of these breaks one rule of mirrored partitions. The simulation has to notice it. */
public enum BrokenMirrorRules {
    Y2_WRITES_OWN_ENTRIES_IN_A_MIRRORED_EPOCH(new Rules() {
        @Override
        boolean writesOwnEntries(boolean logNamesVoters) {
            return true;
        }
    }),
    Y2_A_RESET_NAMES_THE_VOTERS_OF_THE_ERA(new Rules() {
        @Override
        Membership membershipOfReset(Membership ofLog, Membership current) {
            return ofLog.size() == 0 ? current : ofLog;
        }
    }),
    Y3_A_LEADER_COUNTS_THE_VOTERS_OF_A_NEWER_ERA(new Rules() {
        @Override
        boolean leaderKeepsItsEra() {
            return false;
        }
    }),
    Y3_STANDS_BEYOND_ITS_ERA(new Rules() {
        @Override
        boolean mayStandIn(int epoch, int firstEpochOfEra) {
            return true;
        }
    }),
    Y4_COMMITS_WHAT_ONE_FOLLOWER_HAS(new Rules() {
        @Override
        long committedByReport(long reportedHighWatermark, long match) {
            return Math.max(reportedHighWatermark, match);
        }
    }),
    Y4_A_MAJORITY_COMMITS_ANY_OLDER_EPOCH(new Rules() {
        @Override
        boolean majorityCommitsTail(int tailEpoch, int term) {
            return true;
        }
    }),
    Y4_A_MAJORITY_COMMITS_NO_TAIL(new Rules() {
        @Override
        boolean majorityCommitsTail(int tailEpoch, int term) {
            return false;
        }
    }),
    Y4_ALL_VOTERS_COMMIT_NO_TAIL(new Rules() {
        @Override
        boolean allVotersCommitTail(int tailEpoch, int term) {
            return false;
        }
    }),
    Y6_COPIES_TO_ANY_END(new Rules() {
        @Override
        boolean continuesCopy(long expectedEnd, long logEnd) {
            return true;
        }
    }),
    Y17_COPIES_IN_A_PROMOTED_EPOCH(new Rules() {
        @Override
        boolean copiesIn(int term) {
            return true;
        }
    }),
    Y17_ACCEPTS_PRODUCERS_BEFORE_THE_PROMOTION_BATCH(new Rules() {
        @Override
        boolean acceptsProducers(boolean logNamesVoters) {
            return true;
        }
    });

    @SuppressWarnings("ImmutableEnumChecker") // Rules have no state.
    private final Rules rules;

    BrokenMirrorRules(Rules rules) {
        this.rules = rules;
    }

    public RuleBook book() {
        return new RuleBook(rules);
    }
}
