package barnabas.consensus;

/**
 * The current role of a replica. Each method processes one event and returns the role that follows, which is this
 * object if nothing changes. {@link #advance} checks the time, the links and the log, and is called after every input.
 */
abstract sealed class Role permits Follower, Candidate, Leader, Resigned {
    final ReplicaState state;

    Role(ReplicaState state) {
        this.state = state;
    }

    abstract RaftNode.Kind kind();

    /** Processes an append of this epoch's leader. */
    abstract Role onAppend(Message.Append append);

    abstract Role onReset(Message.Reset reset);

    Role onAppendReply(Message.AppendReply reply) {
        return this;
    }

    Role onVoteReply(Message.VoteReply reply) {
        return this;
    }

    Role onTakeOver(Message.TakeOver takeOver) {
        return this;
    }

    Role onBatchesSent(Input.BatchesSent fed) {
        return this;
    }

    Role onTransfer(Input.Transfer transfer) {
        return this;
    }

    Role onPropose(Input.Propose propose) {
        return this;
    }

    Role onCopy(Input.Copy copy) {
        return this;
    }

    Role onPromote(Input.Promote promote) {
        return this;
    }

    /** The replica has learned of a newer era (rule Y3). */
    Role onNewEra() {
        return this;
    }

    Role onDropLocal(Input.DropLocal drop) {
        return this;
    }

    Role onDeleteRecords(Input.DeleteRecords delete) {
        return this;
    }

    /**
     * The log has been written or flushed further, a truncation or a reset is done, or {@code state.log} was flushed.
     */
    Role onStorageProgress() {
        return this;
    }

    /** Ends this role, because the epoch or its leader is new. */
    Role toFollower() {
        return new Follower(state);
    }

    /**
     * T5: this voter has refused a candidate whose log is behind, and skips that one's turn. It still waits for the
     * other voters before it, or they would split the votes.
     */
    void skipTurnOf(ReplicaId refused) {}

    /** T5: whether this replica gives up its own pre-vote when it grants that of the given candidate. */
    boolean yieldsTo(ReplicaId candidate) {
        return false;
    }

    /** T5: delays this replica's next attempt, so that the given candidate can win first. */
    void deferElectionFor(ReplicaId candidate) {}

    /** Whether this is a leader with a lease. Like the replicas in touch with it, it refuses votes (rule T3). */
    boolean leadsWithLease() {
        return false;
    }

    abstract Role advance();
}
