package barnabas.client;

import java.time.Duration;
import org.apache.kafka.clients.consumer.ConsumerConfig;

/**
 * The methods with which Alpakka Kafka tunes its use of a {@code KafkaConsumer}. {@link ConsumerSettings} accepts them,
 * so that programs for Alpakka Kafka compile.
 */
public sealed interface PollLoopSettings<S extends PollLoopSettings<S>> permits ConsumerSettings {
    /** Has no effect: the client has no poll loop. */
    default S withPollInterval(Duration ignored) {
        return unchanged();
    }

    /** Has no effect: the client has no poll loop. */
    default S withPollTimeout(Duration ignored) {
        return unchanged();
    }

    /** Has no effect: the protocol runs on the client's own dispatcher, and stages on that of their stream. */
    default S withDispatcher(String ignored) {
        return unchanged();
    }

    /** Has no effect: there is no {@code KafkaConsumer} to close. {@code stop-timeout} limits the end of a source. */
    default S withCloseTimeout(Duration ignored) {
        return unchanged();
    }

    /** Has no effect: a slow commit blocks nothing, and fails after {@code commit-timeout}. */
    default S withCommitWarning(Duration ignored) {
        return unchanged();
    }

    /** Has no effect: a revoked partition waits for its commits, up to {@code revocation-timeout}. */
    default S withWaitClosePartition(Duration ignored) {
        return unchanged();
    }

    /** Has no effect: a source asks for its position until a broker responds. */
    default S withPositionTimeout(Duration ignored) {
        return unchanged();
    }

    /** Has no effect: a source asks for the offsets until a broker responds. */
    default S withOffsetForTimesTimeout(Duration ignored) {
        return unchanged();
    }

    /** Has no effect: a {@link MetadataClient} gets its timeout when it is created. */
    default S withMetadataRequestTimeout(Duration ignored) {
        return unchanged();
    }

    /** Has no effect: a transactional source is notified of commits, and does not poll for them. */
    default S withDrainingCheckInterval(Duration ignored) {
        return unchanged();
    }

    /** Has no effect: a slow handler does not delay heartbeats. */
    default S withPartitionHandlerWarning(Duration ignored) {
        return unchanged();
    }

    /** Only sets the property, which has no effect: the broker assigns the partitions (KIP-848). */
    default S withPartitionAssignmentStrategies(String[] classNames) {
        return withProperty(ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, String.join(",", classNames));
    }

    /** Has no effect: with KIP-848, every rebalance is cooperative and sticky. */
    default S withPartitionAssignmentStrategyCooperativeStickyAssignor() {
        return unchanged();
    }

    /** Changes a setting of kafka-clients. */
    S withProperty(String name, String value);

    @SuppressWarnings("unchecked") // The only permitted class passes itself as S.
    private S unchanged() {
        return (S) this;
    }
}
