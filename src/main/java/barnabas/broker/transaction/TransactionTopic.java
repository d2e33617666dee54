package barnabas.broker.transaction;

import barnabas.controller.ControllerApi;
import barnabas.metadata.BalancePolicy;
import barnabas.metadata.InternalTopics;
import barnabas.metadata.MetadataImage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Creates the topic {@code __transaction_state} when the first producer with a transactional id looks for its
 * coordinator, as in Kafka. Most clusters never need its partitions. The repair of hanging transactions creates it
 * again if it was lost (rule X43). Thread-safe.
 */
public final class TransactionTopic {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ControllerApi controller;
    private final int partitions;
    private final int replicationFactor;
    private final AtomicBoolean creating = new AtomicBoolean();

    /** @param replicationFactor limited by the number of brokers that are not draining */
    public TransactionTopic(ControllerApi controller, int partitions, int replicationFactor) {
        this.controller = controller;
        this.partitions = partitions;
        this.replicationFactor = replicationFactor;
    }

    /** Requests the topic, unless that is under way. Returns at once. */
    public void create(MetadataImage image) {
        if (creating.compareAndSet(false, true)) {
            controller
                    .createTopics(
                            List.of(InternalTopics.transactionState(
                                    partitions,
                                    Math.min(
                                            replicationFactor,
                                            BalancePolicy.of(image)
                                                    .usable(image)
                                                    .size()))),
                            false,
                            TIMEOUT)
                    .whenComplete((created, failed) -> creating.set(false));
        }
    }
}
