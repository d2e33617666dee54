package barnabas.client;

import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.Attributes;
import akka.stream.Outlet;
import akka.stream.SourceShape;
import akka.stream.javadsl.Source;
import akka.stream.stage.AbstractGraphStageWithMaterializedValue;
import akka.stream.stage.GraphStageLogic;
import barnabas.client.net.ClientRuntime;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Emits a source for each partition that the group assigns, and another one if downstream cancels that. */
final class PartitionedSourceStage<K, V, M>
        extends AbstractGraphStageWithMaterializedValue<
                SourceShape<Pair<TopicPartition, Source<M, NotUsed>>>, Consumer.Control> {
    private final SourceShape<Pair<TopicPartition, Source<M, NotUsed>>> shape =
            SourceShape.of(Outlet.create("Partitions.out"));
    private final SourceSpec<K, V> spec;
    private final Elements<K, V, M> elements;

    PartitionedSourceStage(
            ConsumerSettings<K, V> settings,
            Subscription subscription,
            Elements<K, V, M> elements,
            SourceSpec.@Nullable ManualOffsets offsets) {
        this.spec = new SourceSpec<>(settings, subscription, elements, offsets);
        this.elements = elements;
    }

    @Override
    public SourceShape<Pair<TopicPartition, Source<M, NotUsed>>> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, Consumer.Control> createLogicAndMaterializedValuePair(Attributes attributes) {
        Logic logic = new Logic(new Inbox<>());
        return Pair.create(logic, logic.control());
    }

    private final class Logic extends SourceLogic<K, V, Pair<TopicPartition, Source<M, NotUsed>>> {
        private final Inbox<PartitionFeed> feeds;
        private @Nullable Function<PartitionFeed, Source<M, NotUsed>> sources;

        Logic(Inbox<PartitionFeed> feeds) {
            super(shape, spec.settings(), feeds);
            this.feeds = feeds;
        }

        @Override
        RunningSource create(ClientRuntime runtime, ConsumerSettings<K, V> enriched) {
            if (spec.subscribed().until() != null) {
                throw ClientException.giveUp("partitioned sources do not support until(...)", null);
            }
            ConsumerSettings.Resolved resolved = spec.resolve(enriched);
            ConsumerPlugins<K, V> plugins = enriched.openPlugins();
            SourceActor source =
                    new SourceActor(runtime, spec.with(enriched), resolved, plugins, new Outlets.Partitioned(feeds));
            sources = feed -> Source.fromGraph(new PartitionSourceStage<>(source, feed, plugins, elements));
            return source;
        }

        @Override
        @Nullable Pair<TopicPartition, Source<M, NotUsed>> next() {
            PartitionFeed feed = feeds.poll();
            return feed == null || sources == null ? null : Pair.create(feed.partition(), sources.apply(feed));
        }
    }
}
