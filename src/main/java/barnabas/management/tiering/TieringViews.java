package barnabas.management.tiering;

import barnabas.management.http.ViewReader;
import barnabas.model.TopicPartition;
import barnabas.tier.ReaderWait;
import barnabas.tier.RemoteStatus;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The responses on tiered storage. Renaming a component renames a JSON field, and breaks clients. */
public final class TieringViews {
    private TieringViews() {}

    /** {@code silent} lists the brokers that did not report in time. */
    public record Tiering(List<BrokerTiering> brokers, List<Integer> silent) implements ViewReader.Extended {
        public Tiering {
            brokers = List.copyOf(brokers);
        }
    }

    /**
     * A broker's store, and sums over the tiered {@code partitions} that it leads. {@code lagging}, {@code damaged},
     * {@code waiting} and {@code unknownTopics} have only their first few items. {@link barnabas.tier.StoreHealth} explains the rest.
     */
    public record BrokerTiering(
            int broker,
            @Nullable String store,
            @Nullable String failure,
            List<Integer> notSharedWith,
            List<String> unknownTopics,
            int partitions,
            long remoteBytes,
            long lagBytes,
            List<TieredPartition> lagging,
            List<TieredPartition> damaged,
            List<TieredPartition> waiting) {
        /** Brokers of release 0.2.0 do not report waiting readers. */
        public BrokerTiering {
            waiting = Objects.requireNonNullElse(waiting, List.of());
        }
    }

    /** A partition whose leader has not reported is missing. The next page begins after {@code next}. */
    public record TieredTopic(
            boolean tiered,
            List<TieredPartition> partitions,
            @Nullable Integer next,
            List<Integer> silent) implements ViewReader.Extended {
        public TieredTopic {
            partitions = List.copyOf(partitions);
        }
    }

    /** See {@link RemoteStatus}. */
    public record TieredPartition(
            String topic,
            int partition,
            long logStartOffset,
            long localStartOffset,
            @Nullable Long remoteEndOffset,
            long remoteBytes,
            int lagSegments,
            long lagBytes,
            boolean lags,
            @Nullable String damage,
            @Nullable String conflict,
            long readerWaitMs,
            @Nullable String readerWaitsFor) {
        static TieredPartition of(TopicPartition partition, RemoteStatus status) {
            ReaderWait wait = status.readerWait();
            return new TieredPartition(
                    partition.topic(),
                    partition.partition(),
                    status.logStart(),
                    status.localStart(),
                    status.remoteEnd(),
                    status.remoteBytes(),
                    status.lagSegments(),
                    status.lagBytes(),
                    status.lags(),
                    status.damage(),
                    status.conflict() == null ? null : status.conflict().label(),
                    wait == null ? 0 : wait.length().toMillis(),
                    wait == null ? null : wait.cause().label());
        }
    }
}
