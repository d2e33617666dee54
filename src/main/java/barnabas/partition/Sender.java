package barnabas.partition;

/** What a leader has to know of the client that has sent a batch. */
public sealed interface Sender permits Sender.WithoutTransactions, TransactionalSender {
    /**
     * Whether the client is built on librdkafka. When a batch succeeds, librdkafka reports all earlier ones as delivered,
     * also those that were refused. It repeats refused batches in their order (rule A5).
     */
    boolean isLibrdkafka();

    /** A client whose request names no transactional id, or a part of the broker itself. */
    enum WithoutTransactions implements Sender {
        /**
         * Java's producer. It sends later batches to a new leader while an earlier one is still on its way to the
         * former leader, and it repeats refused batches in their order (rule A5).
         */
        JAVA_PRODUCER,
        LIBRDKAFKA,
        OTHER;

        @Override
        public boolean isLibrdkafka() {
            return this == LIBRDKAFKA;
        }
    }
}
