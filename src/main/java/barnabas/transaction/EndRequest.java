package barnabas.transaction;

/**
 * Asks the leader of a partition to end a producer's transaction there, with a marker in the log (rule X14).
 *
 * @param producerEpoch the epoch that the marker gets
 * @param commit whether the transaction is committed or aborted
 * @param coordinatorEpoch the leader epoch of the coordinator's partition (rule X9)
 * @param raisesEpoch whether each transaction of the producer has an epoch of its own, so that the marker's epoch is
 *     above that of the data (KIP-890, part 2)
 * @param transaction the number of the transaction (rule X8), or {@link #UNKNOWN}
 * @param leaderEpoch the epoch of the leader to which the request is sent, or {@link #UNKNOWN}
 * @param lastOffset the last offset of the producer's last batch, if a transaction with later batches must stay open
 *     (rule X43). Otherwise {@link #UNKNOWN}. Requests to other brokers do not contain it
 */
public record EndRequest(
        long producerId,
        short producerEpoch,
        boolean commit,
        int coordinatorEpoch,
        boolean raisesEpoch,
        long transaction,
        int leaderEpoch,
        long lastOffset) {
    /** For requests of Kafka's tools, which name neither a transaction nor a leader epoch. */
    public static final int UNKNOWN = -1;

    /** Ends the transaction however many batches it has. */
    public EndRequest(
            long producerId,
            short producerEpoch,
            boolean commit,
            int coordinatorEpoch,
            boolean raisesEpoch,
            long transaction,
            int leaderEpoch) {
        this(producerId, producerEpoch, commit, coordinatorEpoch, raisesEpoch, transaction, leaderEpoch, UNKNOWN);
    }

    public EndRequest withLeaderEpoch(int newLeaderEpoch) {
        return new EndRequest(
                producerId,
                producerEpoch,
                commit,
                coordinatorEpoch,
                raisesEpoch,
                transaction,
                newLeaderEpoch,
                lastOffset);
    }
}
