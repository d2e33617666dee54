package barnabas.client;

import akka.stream.Attributes;
import akka.stream.Outlet;
import akka.stream.SourceShape;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import org.jspecify.annotations.Nullable;

/**
 * The source that a partitioned source emits for one partition. If it is run a second time, as by a
 * {@code RestartSource}, it completes at once, because the partitioned source emits its successor.
 */
final class PartitionSourceStage<K, V, M> extends GraphStage<SourceShape<M>> {
    private final SourceShape<M> shape = SourceShape.of(Outlet.create("Partition.out"));
    private final SourceActor source;
    private final PartitionFeed feed;
    private final ConsumerPlugins<K, V> plugins;
    private final Elements<K, V, M> elements;

    PartitionSourceStage(
            SourceActor source, PartitionFeed feed, ConsumerPlugins<K, V> plugins, Elements<K, V, M> elements) {
        this.source = source;
        this.feed = feed;
        this.plugins = plugins;
        this.elements = elements;
    }

    @Override
    public SourceShape<M> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic(new Supervised(attributes));
    }

    private final class Logic extends InboxLogic<M> {
        private final RecordReader<K, V, M> reader;
        private boolean attached;

        Logic(Supervised supervised) {
            super(shape, feed.inbox());
            this.reader = new RecordReader<>(feed.inbox(), plugins, elements, supervised, source::onChunkFinished);
        }

        @Override
        public void preStart() {
            attached = attach();
            if (attached) {
                source.partitionStageStarted();
                emit();
            } else {
                completeStage();
            }
        }

        @Override
        @Nullable M next() {
            return reader.next();
        }

        /** All partitions fail, because otherwise nobody would read this one. */
        @Override
        void onFailure(RuntimeException failure) {
            source.fail(failure);
        }

        @Override
        void onEnded(boolean cleanly) {
            if (attached) {
                source.partitionStageEnded(feed);
            }
        }
    }
}
