package barnabas.client.produce;

import akka.actor.Cancellable;
import barnabas.client.net.Backoff;
import barnabas.client.net.Brokers;
import barnabas.client.net.Brokers.Lane;
import barnabas.client.net.Call;
import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Loop;
import barnabas.client.net.Metadata;
import barnabas.client.net.RequestFailure;
import barnabas.client.transaction.TransactionalProducer;
import barnabas.client.transaction.WriteGate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Sends records. It finds their partitions, collects them in batches, sends the batches to the current leaders, and
 * reports the result of each record. It never refuses a record for lack of memory. So the caller must limit
 * the records in progress.
 */
public final class RecordSender {
    private static final Duration TICK = Duration.ofMillis(100);

    private final Loop loop;
    private final Brokers brokers;
    private final ProduceOptions options;
    private final Supplier<Backoff> backoffs;
    private final Consumer<Failure> broken;
    private final Partitioner partitioner;
    private final IdentitySource identities;
    private final LinkedHashMap<TopicPartition, PartitionState> partitionStates = new LinkedHashMap<>();
    private final UnplacedRecords unplaced;
    private final ProduceOutcomes outcomes;
    private final Map<Integer, Integer> inFlight = new HashMap<>();
    private final @Nullable WriteGate gate;
    private @Nullable ProducerIdentity identity;
    /** Whose transaction the records belong to. */
    private @Nullable TransactionalProducer transaction;

    private long bufferedBytes;
    private boolean flushing;
    private final Function<TopicPartition, PartitionState> newState = this::newState;
    private boolean drainDue;
    private @Nullable Cancellable tick;
    private @Nullable Cancellable linger;

    /**
     * @param broken called if nothing can ever be sent
     * @param gate of the transactions that the records belong to; null to write without transactions
     */
    public RecordSender(
            Loop loop,
            Brokers brokers,
            ProduceOptions options,
            Supplier<Backoff> backoffs,
            Consumer<Failure> broken,
            @Nullable WriteGate gate) {
        this.gate = gate;
        this.loop = loop;
        this.brokers = brokers;
        this.options = options;
        this.unplaced = new UnplacedRecords(options);
        this.outcomes =
                new ProduceOutcomes(loop, brokers, options, this::stateOf, weight -> bufferedBytes -= weight, gate);
        this.backoffs = backoffs;
        this.broken = broken;
        this.partitioner = new Partitioner(options.batchBytes(), ThreadLocalRandom.current());
        this.identities = new IdentitySource(
                loop, brokers, options.requestTimeoutMs(), backoffs.get(), this::onIdentity, this::onRefused);
    }

    /** Accepts a record, which must fit into a request. Its {@link Delivery} receives the result later. */
    public void send(OutgoingRecord record) {
        bufferedBytes += record.weight();
        Metadata.Topic topic = brokers.metadata().topic(record.topic());
        if (topic == null || !record.fits(topic.leaders().size())) {
            unplaced.add(record, loop.nowMs());
            brokers.addTopics(Set.of(record.topic()));
            startTick();
        } else {
            appendToPartition(record, topic);
        }
    }

    /** Total size of the records without a result, in bytes. */
    long bufferedBytes() {
        return bufferedBytes;
    }

    /** From now on, batches do not wait for more records. */
    public void stopLingering() {
        flushing = true;
        drainSoon();
    }

    /** From now on, records are sent with this identity. */
    public void begin(TransactionalProducer by) {
        transaction = by;
        identity = new ProducerIdentity(by.producerId(), by.epoch(), true);
        drainSoon();
    }

    /**
     * The transaction ends. Everything sent must be acknowledged. Further records wait for the next {@link #begin}, and
     * may linger again.
     */
    public void pauseUntilBegin() {
        identity = null;
        flushing = false;
        partitionStates.values().forEach(state -> state.queue.clearIdentity());
    }

    /** The {@link WriteGate} admits more partitions. */
    public void onAdmitted() {
        drainSoon();
    }

    /** Must be called whenever there is newer metadata. */
    public void onMetadata() {
        placeWaiting();
        partitionStates.forEach((partition, state) ->
                state.requeueOnNewLeader(brokers.metadata().leader(partition)));
        drainSoon();
    }

    /** Stops the timers. Records without a result get none. */
    public void close() {
        if (tick != null) {
            tick.cancel();
        }
        if (linger != null) {
            linger.cancel();
        }
    }

    /**
     * Fails all records without a result, because the producer ends. The connections must be closed.
     *
     * @param reason the failure of records that were certainly not written
     */
    public void abandon(Failure reason) {
        for (OutgoingRecord record : unplaced.takeAll()) {
            bufferedBytes -= record.weight();
            record.delivery().failed(reason);
        }
        for (PartitionState state : partitionStates.values()) {
            for (ProducerBatch batch : state.queue.expire(Long.MAX_VALUE)) {
                fail(batch, reason.remedy(), "before the producer ended: " + reason.message(), reason.cause());
            }
        }
    }

    private void placeWaiting() {
        for (String topic : unplaced.topics()) {
            Metadata.Topic metadata = brokers.metadata().topic(topic);
            if (metadata != null) {
                unplaced.take(topic, metadata.leaders().size()).forEach(record -> appendToPartition(record, metadata));
            }
        }
    }

    private void appendToPartition(OutgoingRecord record, Metadata.Topic topic) {
        Integer given = record.partition();
        int partition =
                given != null ? given : partitioner.partition(record.topic(), topic, record.key(), record.weight());
        PartitionState state = partitionStates.computeIfAbsent(new TopicPartition(record.topic(), partition), newState);
        state.queue.append(record, loop.nowMs());
        startTick();
        drainSoon();
    }

    private PartitionState newState(TopicPartition partition) {
        return new PartitionState(new PartitionQueue(partition, options), backoffs.get());
    }

    /** Sends once for all records that arrive together, so that they share a batch even without lingering. */
    private void drainSoon() {
        if (!drainDue) {
            drainDue = true;
            loop.execute(this::drain);
        }
    }

    private void drain() {
        drainDue = false;
        Map<Integer, List<PartitionState>> byNode = new HashMap<>();
        long now = loop.nowMs();
        long nextMs = Long.MAX_VALUE;
        boolean leaderless = false;
        for (PartitionState state : partitionStates.values()) {
            if (state.queue.isEmpty() || !ensureIdentity(state)) {
                continue;
            }
            long atMs = Math.max(state.queue.sendableAtMs(flushing), state.notBeforeMs);
            if (atMs > now) {
                nextMs = Math.min(nextMs, atMs);
                continue;
            }
            Metadata.Leader leader = brokers.metadata().leader(state.queue.partition());
            if (leader.isKnown()) {
                byNode.computeIfAbsent(leader.nodeId(), any -> new ArrayList<>())
                        .add(state);
            } else {
                leaderless = true;
            }
        }
        if (leaderless) {
            brokers.refreshSoon();
        }
        byNode.forEach(this::drain);
        setLinger(nextMs, now);
    }

    private boolean ensureIdentity(PartitionState state) {
        if (gate != null) {
            return identity != null && ensureIdentity(state, identity) && gate.tryAdmit(state.queue.partition());
        }
        if (!state.queue.lacksIdentity()) {
            return true;
        }
        if (identity == null || state.queue.hasExhausted(identity.id())) {
            identities.request();
            return false;
        }
        return ensureIdentity(state, identity);
    }

    private static boolean ensureIdentity(PartitionState state, ProducerIdentity as) {
        if (state.queue.lacksIdentity()) {
            state.queue.setIdentity(as);
        }
        return true;
    }

    private void drain(int nodeId, List<PartitionState> ready) {
        boolean more = true;
        while (more && inFlight.getOrDefault(nodeId, 0) < options.inFlightMax()) {
            ProduceCall call = new ProduceCall();
            more = false;
            for (PartitionState state : ready) {
                boolean sendable = state.queue.sendableAtMs(flushing) <= loop.nowMs();
                if (sendable && call.wouldExceed(state.queue.nextBytes(), options.requestBytesMax())) {
                    more = true;
                } else if (sendable) {
                    state.sentEpoch =
                            brokers.metadata().leader(state.queue.partition()).epoch();
                    call.add(state.queue, state.queue.take(), state.sentEpoch);
                    more = true;
                }
            }
            if (call.isEmpty()) {
                return;
            }
            // The partition that was first in this request is last in the next one, so that large batches delay no
            // partition for ever.
            Collections.rotate(ready, -1);
            send(nodeId, call);
        }
    }

    private void setLinger(long atMs, long now) {
        if (linger != null) {
            linger.cancel();
            linger = null;
        }
        if (atMs != Long.MAX_VALUE) {
            linger = loop.after(Duration.ofMillis(Math.max(1, atMs - now)), this::drainSoon);
        }
    }

    private void send(int nodeId, ProduceCall call) {
        inFlight.merge(nodeId, 1, Integer::sum);
        Call.Reply reply = new Call.Reply() {
            @Override
            public void on(ApiMessage response, short version) {
                inFlight.merge(nodeId, -1, Integer::sum);
                outcomes.onAnswer(call, (ProduceResponseData) response);
                drainSoon();
            }

            @Override
            public void onFailure(RequestFailure failure) {
                inFlight.merge(nodeId, -1, Integer::sum);
                call.parts().values().forEach(part -> outcomes.onFailure(part, failure));
                drainSoon();
            }
        };
        TransactionalProducer by = transaction;
        brokers.send(
                nodeId,
                Lane.DATA,
                new Call(
                        ApiKeys.PRODUCE,
                        by == null ? ProduceCall.VERSION_MAX : by.produceVersionMax(),
                        version -> call.request(
                                options.acks(), options.requestTimeoutMs(), by == null ? null : by.transactionalId()),
                        options.requestTimeoutMs(),
                        options.acks() != 0,
                        reply));
    }

    private PartitionState stateOf(TopicPartition partition) {
        PartitionState state = partitionStates.get(partition);
        if (state == null) {
            throw new IllegalStateException("partition=" + partition + " has no queue");
        }
        return state;
    }

    private void onIdentity(ProducerIdentity known) {
        identity = known;
        drainSoon();
    }

    private void onRefused(String reason) {
        broken.accept(Failure.of(Remedy.GIVE_UP, reason, null));
    }

    private void startTick() {
        if (tick == null) {
            tick = loop.after(TICK, this::onTick);
        }
    }

    private void onTick() {
        tick = null;
        long now = loop.nowMs();
        failUnplaced(now);
        if (!outcomes.waitsForQuota(now)) {
            partitionStates.values().forEach(state -> expire(state, now));
        }
        if (gate == null
                && partitionStates
                        .values()
                        .removeIf(state -> state.queue.isEmpty() && isGone(state.queue.partition()))) {
            // If the partition appears again, its sequence numbers begin anew. With the old producer id, brokers would
            // take its batches for repeated ones.
            identity = null;
        }
        if (bufferedBytes > 0) {
            startTick();
            drainSoon();
        }
    }

    private boolean isGone(TopicPartition partition) {
        return brokers.metadata().partitionCount(partition.topic()) <= partition.partition();
    }

    private void failUnplaced(long now) {
        if (unplaced.isEmpty()) {
            return;
        }
        brokers.refreshSoon();
        for (UnplacedRecords.Refused refused : unplaced.expire(now, brokers.metadata())) {
            String topic = refused.record().topic();
            if (!unplaced.hasRecordsFor(topic) && brokers.metadata().topic(topic) == null) {
                brokers.removeTopic(topic);
            }
            bufferedBytes -= refused.record().weight();
            refused.record().delivery().failed(refused.failure());
        }
    }

    private void expire(PartitionState state, long now) {
        for (ProducerBatch batch : state.queue.expire(now - options.deliveryTimeoutMs())) {
            String limit = "within delivery.timeout.ms=" + options.deliveryTimeoutMs();
            fail(batch, Remedy.RETRY, limit, new TimeoutException("no acknowledgement " + limit));
        }
    }

    /** @param unwritten what to do if the batch was certainly not written */
    private void fail(ProducerBatch batch, Remedy unwritten, String when, @Nullable Throwable cause) {
        bufferedBytes -= batch.weight();
        String message = "batch of records=" + batch.recordCount() + " partition=" + batch.partition()
                + " was not acknowledged " + when;
        // What an aborted transaction has written does not count.
        Remedy remedy = batch.isMaybeWritten() && gate == null ? Remedy.UNKNOWN_OUTCOME : unwritten;
        Failure failure = new Failure(remedy, message, batch.partition(), -1, cause);
        if (gate != null) {
            gate.onLost(failure);
        }
        batch.failed(failure);
    }
}
