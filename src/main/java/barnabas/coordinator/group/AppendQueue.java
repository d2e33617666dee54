package barnabas.coordinator.group;

import barnabas.coordinator.EncodedWrite;
import barnabas.coordinator.WriteBatch;
import barnabas.coordinator.WriteQueue;
import barnabas.group.TransactionalProducer;
import barnabas.group.Write;
import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.transaction.EndRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Queues what the coordinator of groups appends to its log. A batch belongs to one producer, or to none. So each
 * producer has a lane, and transactions do not wait for each other (rule X42). In each lane, one append is under way at
 * a time. The writes that arrive meanwhile are appended together, and the end of a transaction follows the offsets
 * before it. Batches that are under way count towards the limit.
 */
final class AppendQueue implements WriteQueue<Write> {
    /** Kafka's coordinators write all transactional batches with this sequence. */
    private static final int SEQUENCE = 0;

    sealed interface Waiting {}

    private record Records(EncodedWrite<Write> encoded) implements Waiting {
        @Nullable TransactionalProducer producer() {
            return encoded.write().producer();
        }
    }

    /** The marker that ends a transaction. */
    record End(EndRequest request, CompletableFuture<Errors> reply) implements Waiting {}

    private static final class Lane {
        final Deque<Waiting> waiting = new ArrayDeque<>();
        boolean underWay;
    }

    private final Consumer<End> appendMarker;
    private final Map<Long, Lane> lanes = new HashMap<>();
    /** The lanes that can begin an append. */
    private final Deque<Lane> ready = new ArrayDeque<>();

    private int underWay;
    private long bytes;

    /** @param appendMarker gets a marker when it is its turn, and calls {@link #done(End)} with the result */
    AppendQueue(Consumer<End> appendMarker) {
        this.appendMarker = appendMarker;
    }

    @Override
    public boolean isFull() {
        return bytes >= BYTES_MAX;
    }

    @Override
    public boolean isIdle() {
        return underWay == 0;
    }

    @Override
    public void add(EncodedWrite<Write> write) {
        TransactionalProducer producer = write.write().producer();
        add(producer == null ? BatchHeader.NO_PRODUCER_ID : producer.id(), new Records(write));
        bytes += write.bytes();
    }

    void add(End end) {
        add(end.request().producerId(), end);
    }

    private void add(long producerId, Waiting next) {
        Lane lane = lanes.computeIfAbsent(producerId, id -> new Lane());
        if (lane.waiting.isEmpty() && !lane.underWay) {
            ready.add(lane);
        }
        lane.waiting.add(next);
    }

    @Override
    public void drain(Consumer<WriteBatch<Write>> append) {
        while (!ready.isEmpty()) {
            Lane lane = ready.remove();
            lane.underWay = true;
            underWay++;
            if (lane.waiting.element() instanceof Records first) {
                append.accept(batch(lane.waiting, first.producer()));
            } else {
                appendMarker.accept((End) lane.waiting.remove());
            }
        }
    }

    private static WriteBatch<Write> batch(Deque<Waiting> waiting, @Nullable TransactionalProducer producer) {
        WriteBatch<Write> batch = new WriteBatch<>(
                producer == null
                        ? BatchFields.at(0, -1)
                        : new BatchFields(0, -1, producer.id(), producer.epoch(), SEQUENCE, true, false));
        while (waiting.peek() instanceof Records next
                && Objects.equals(next.producer(), producer)
                && batch.offer(next.encoded())) {
            waiting.remove();
        }
        return batch;
    }

    @Override
    public void done(WriteBatch<Write> batch) {
        bytes -= batch.bytes();
        release(batch.producerId());
    }

    void done(End end) {
        release(end.request().producerId());
    }

    /** Lets the next append of a producer's lane begin. */
    private void release(long producerId) {
        underWay--;
        Lane lane = Objects.requireNonNull(lanes.get(producerId), "lane");
        lane.underWay = false;
        if (lane.waiting.isEmpty()) {
            lanes.remove(producerId);
        } else {
            ready.add(lane);
        }
    }
}
