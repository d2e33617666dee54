package barnabas.client;

import akka.japi.Pair;
import akka.stream.Attributes;
import akka.stream.Outlet;
import akka.stream.SourceShape;
import akka.stream.stage.AbstractGraphStageWithMaterializedValue;
import akka.stream.stage.GraphStageLogic;
import barnabas.client.PartitionFeed.Fetched;
import barnabas.client.net.ClientRuntime;
import org.jspecify.annotations.Nullable;

/**
 * The stage of the sources that emit the records of all partitions in one stream. The partitions take turns, with one
 * fetched chunk at a time.
 */
final class MergedSourceStage<K, V, M>
        extends AbstractGraphStageWithMaterializedValue<SourceShape<M>, Consumer.Control> {
    private final SourceShape<M> shape = SourceShape.of(Outlet.create("Consumer.out"));
    private final SourceSpec<K, V> spec;
    private final Elements<K, V, M> elements;

    MergedSourceStage(ConsumerSettings<K, V> settings, Subscription subscription, Elements<K, V, M> elements) {
        this.spec = new SourceSpec<>(settings, subscription, elements, null);
        this.elements = elements;
    }

    @Override
    public SourceShape<M> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, Consumer.Control> createLogicAndMaterializedValuePair(Attributes attributes) {
        Logic logic = new Logic(new Inbox<>(), new Supervised(attributes));
        return Pair.create(logic, logic.control());
    }

    private final class Logic extends SourceLogic<K, V, M> {
        private final Inbox<Fetched> inbox;
        private final Supervised supervised;
        private @Nullable RecordReader<K, V, M> reader;
        private @Nullable Runnable firstDemand;

        Logic(Inbox<Fetched> inbox, Supervised supervised) {
            super(shape, spec.settings(), inbox);
            this.inbox = inbox;
            this.supervised = supervised;
        }

        @Override
        RunningSource create(ClientRuntime runtime, ConsumerSettings<K, V> enriched) {
            ConsumerSettings.Resolved resolved = spec.resolve(enriched);
            ConsumerPlugins<K, V> plugins = enriched.openPlugins();
            SourceActor source =
                    new SourceActor(runtime, spec.with(enriched), resolved, plugins, new Outlets.Merged(inbox));
            reader = new RecordReader<>(inbox, plugins, elements, supervised, source::onChunkFinished);
            firstDemand = source::onDemand;
            return source;
        }

        @Override
        @Nullable M next() {
            if (firstDemand != null) {
                firstDemand.run();
                firstDemand = null;
            }
            return reader == null ? null : reader.next();
        }
    }
}
