package barnabas.it.streams.matrix;

import akka.Done;
import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.ActorAttributes;
import akka.stream.Attributes;
import akka.stream.Materializer;
import akka.stream.RestartSettings;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.RestartSource;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.client.Consumer.Control;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Puts the work between a source and a sink, runs the streams of one member, and keeps their controls and futures. */
final class Streams {
    /** One run of a sink. A record counts as processed when the sink has accepted it. */
    record Run(List<Entry> accepted, CompletableFuture<Done> result) {}

    /** Continues a flow with the stages that commit or write. */
    interface Tail<T> extends Function<Flow<T, T, NotUsed>, Sink<T, CompletionStage<Done>>> {}

    private static final RestartSettings RESTARTS =
            RestartSettings.create(Duration.ofMillis(10), Duration.ofMillis(500), 0);
    private static final int PARTITIONS_MAX = 100;
    private static final int EVENTS_OF_A_SMALL_STEP = 10;

    final List<Run> runs = new CopyOnWriteArrayList<>();
    final List<Control> controls = new CopyOnWriteArrayList<>();

    private final Case of;
    private final @Nullable End end;
    private final Ending ending;
    private final Materializer materializer;
    private final java.util.function.Consumer<Entry> onProcessed;
    private boolean closed;

    Streams(
            Case of,
            @Nullable End end,
            Ending ending,
            Materializer materializer,
            java.util.function.Consumer<Entry> onProcessed) {
        this.of = of;
        this.end = end;
        this.ending = ending;
        this.materializer = materializer;
        this.onProcessed = onProcessed;
    }

    /** Runs the program again whenever it fails. */
    CompletionStage<Done> restarting(Supplier<CompletionStage<Done>> program) {
        return RestartSource.onFailuresWithBackoff(RESTARTS, () -> Source.completionStage(program.get()))
                .runWith(Sink.ignore(), materializer);
    }

    /** Returns the control of the newest source, if it has one. A source that a restart creates later is stopped. */
    synchronized @Nullable Control close() {
        closed = true;
        return controls.isEmpty() ? null : controls.getLast();
    }

    <T> CompletionStage<Done> ofOneSource(
            Supplier<Source<T, ?>> source, Function<T, ConsumerRecord<String, String>> record, Tail<T> tail) {
        return merged(() -> controlled(source.get()).via(ending.work()), record, tail);
    }

    <T> CompletionStage<Done> ofPartitions(
            Supplier<Source<Pair<TopicPartition, Source<T, NotUsed>>, ?>> source,
            Function<T, ConsumerRecord<String, String>> record,
            Tail<T> tail) {
        if (of.reader().layout == Reader.Layout.MERGED) {
            return merged(
                    () -> partitions(source.get()).flatMapMerge(PARTITIONS_MAX, partition -> partition), record, tail);
        }
        return partitions(source.get())
                .mapAsyncUnordered(PARTITIONS_MAX, partition -> run(partition, record, tail))
                .via(ending.beforeTheSink())
                .runWith(Sink.ignore(), materializer);
    }

    private <T> Source<Source<T, NotUsed>, NotUsed> partitions(
            Source<Pair<TopicPartition, Source<T, NotUsed>>, ?> source) {
        var partitions = controlled(source);
        boolean willFail = end != null && (end.failsTheWork() || end == End.PARTITION_ABORT) && !ending.isReached();
        if (willFail && !of.reader().promise.commits()) {
            // A plain source emits a failed partition anew behind the records that it has emitted. So the program must
            // not read on there, between the failure and the end of the whole stream.
            Set<TopicPartition> seen = new HashSet<>();
            partitions = partitions.filter(partition -> seen.add(partition.first()) || !ending.isReached());
        }
        return partitions.map(partition -> partition.second().via(ending.work()));
    }

    private <T> CompletionStage<Done> merged(
            Supplier<Source<T, NotUsed>> worked, Function<T, ConsumerRecord<String, String>> record, Tail<T> tail) {
        Source<T, NotUsed> source = end == End.RESTART_OF_THE_SOURCE
                ? RestartSource.onFailuresWithBackoff(RESTARTS, worked::get)
                : worked.get();
        return run(source.via(ending.beforeTheSink()), record, tail);
    }

    private <T> CompletionStage<Done> run(
            Source<T, NotUsed> source, Function<T, ConsumerRecord<String, String>> record, Tail<T> tail) {
        List<Entry> accepted = new CopyOnWriteArrayList<>();
        Flow<T, T, NotUsed> accepting = Flow.<T>create().map(element -> {
            Entry entry = Topics.entry(record.apply(element));
            accepted.add(entry);
            onProcessed.accept(entry);
            return element;
        });
        CompletionStage<Done> result = source.toMat(tail.apply(accepting), Keep.right())
                .addAttributes(
                        of.smallSteps()
                                ? ActorAttributes.syncProcessingLimit(EVENTS_OF_A_SMALL_STEP)
                                : Attributes.none())
                .run(materializer);
        runs.add(new Run(accepted, result.toCompletableFuture()));
        return result;
    }

    private <T> Source<T, NotUsed> controlled(Source<T, ?> source) {
        return source.mapMaterializedValue(value -> {
            if (value instanceof Control control) {
                add(control);
            }
            return NotUsed.getInstance();
        });
    }

    private synchronized void add(Control control) {
        controls.add(control);
        if (closed) {
            control.shutdown();
        }
    }
}
