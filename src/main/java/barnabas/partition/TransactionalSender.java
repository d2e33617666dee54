package barnabas.partition;

/**
 * The producer that has sent a transactional batch.
 *
 * @param addsPartitions whether a Produce request of this producer adds its partitions to the transaction (KIP-890, part
 *     2). Otherwise the producer must have added them before (rule X3)
 */
public record TransactionalSender(String transactionalId, boolean addsPartitions, boolean isLibrdkafka)
        implements Sender {}
