package barnabas.client;

import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.stage.AbstractInOutHandler;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import barnabas.client.ProducerMessage.Envelope;
import barnabas.client.ProducerMessage.Results;
import barnabas.client.net.ClientRuntime;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serializes envelopes, hands them to an {@link EnvelopeWriter}, and emits their results in the same order. It pulls
 * while there is room for more. If an envelope cannot be written, the supervision strategy decides: stop fails the
 * stream, anything else drops the envelope.
 *
 * <p>Before the stream fails, the stage emits the results of all earlier envelopes, so that a {@link Committer}
 * downstream can commit the offsets of written records.
 */
final class ProducerStage<K, V, P, IN extends Envelope<K, V, P>> extends GraphStage<FlowShape<IN, Results<K, V, P>>> {
    private static final Logger LOG = LoggerFactory.getLogger("barnabas.client");

    /** Creates the writer of each running stream. */
    interface Writers<K, V, P> {
        EnvelopeWriter<K, V, P> create(
                EnvelopeWriter.Parts<K, V> parts, EnvelopeWriter.Listener<K, V, P> listener, Supervised supervised);
    }

    private final Inlet<IN> in = Inlet.create("Producer.in");
    private final Outlet<Results<K, V, P>> out = Outlet.create("Producer.out");
    private final FlowShape<IN, Results<K, V, P>> shape = FlowShape.of(in, out);
    private final ProducerSettings<K, V> settings;
    private final Writers<K, V, P> writers;

    ProducerStage(ProducerSettings<K, V> settings, Writers<K, V, P> writers) {
        this.settings = settings;
        this.writers = writers;
    }

    @Override
    public FlowShape<IN, Results<K, V, P>> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic(new Supervised(attributes));
    }

    private record Running<K, V, P>(
            EnvelopeWriter.Parts<K, V> parts, RecordEncoder<K, V> encoder, EnvelopeWriter<K, V, P> writer) {}

    private final class Logic extends GraphStageLogic implements EnvelopeWriter.Listener<K, V, P> {
        private final Supervised supervised;
        private final Wakeup wakeup = new Wakeup(this, this::advance);
        private final ArrayDeque<Slot<K, V, P>> slots = new ArrayDeque<>();
        /** Slots that have failed in the writer. The stage must stop pulling before it is their turn. */
        private final Queue<Slot<K, V, P>> refused = new ConcurrentLinkedQueue<>();
        /** Whether the stream has ended without a failure that says that records are not written. */
        private final AtomicBoolean unwatched = new AtomicBoolean();

        private @Nullable Running<K, V, P> running;
        private long bytes;
        /** Why the stream fails when all {@link #slots} are emitted. */
        private @Nullable Throwable failure;

        private boolean abandoning;

        Logic(Supervised supervised) {
            super(shape);
            this.supervised = supervised;
            setHandlers(in, out, new AbstractInOutHandler() {
                @Override
                public void onPush() {
                    encodeAndWrite(grab(in));
                    advance();
                }

                @Override
                public void onPull() {
                    advance();
                }

                @Override
                public void onUpstreamFinish() {
                    if (running == null) {
                        completeStage();
                    } else {
                        running.writer().flush();
                        advance();
                    }
                }

                @Override
                public void onUpstreamFailure(Throwable reason) {
                    if (running == null) {
                        failStage(reason);
                    } else {
                        failLater(running.writer().stopped().getNow(reason));
                        advance();
                    }
                }
            });
        }

        @Override
        public void preStart() {
            CompletableFuture<ProducerSettings<K, V>> enriched =
                    settings.enriched().toCompletableFuture();
            if (enriched.isDone()) {
                start(enriched);
            } else {
                Wakeup later = new Wakeup(this, () -> start(enriched));
                enriched.whenComplete((found, refusal) -> later.run());
            }
        }

        private void start(CompletableFuture<ProducerSettings<K, V>> enriched) {
            EnvelopeWriter.Parts<K, V> parts = null;
            try {
                parts = EnvelopeWriter.Parts.open(
                        ClientRuntime.of(materializer().system()), enriched.join());
                EnvelopeWriter<K, V, P> writer = writers.create(parts, this, supervised);
                running = new Running<>(parts, parts.encoder(), writer);
                writer.start();
                advance();
            } catch (RuntimeException refusal) {
                if (parts != null && running == null) {
                    parts.plugins().close();
                }
                failStage(ClientException.unwrapped(refusal));
            }
        }

        @Override
        public void postStop() {
            Running<K, V, P> ending = running;
            if (ending == null) {
                return;
            }
            if (abandoning) {
                ending.writer().abandon();
            } else {
                unwatched.set(true);
                ending.writer().close();
            }
            ending.writer().stopped().thenRunAsync(ending.parts().plugins()::close, CallbackQueue.inOrder());
        }

        @Override
        public void onDone(Slot<K, V, P> slot) {
            ClientException refusal = slot.failure();
            if (refusal != null && !slot.isSkipped()) {
                refused.add(slot);
                if (unwatched.getAndSet(false)) {
                    LOG.warn("records that a stream had accepted before its end were not written", refusal);
                }
            }
            wakeup.run();
        }

        @Override
        public void onChange() {
            wakeup.run();
        }

        private Running<K, V, P> running() {
            return Objects.requireNonNull(running, "the stage has not started");
        }

        private void encodeAndWrite(Envelope<K, V, P> envelope) {
            Slot<K, V, P> slot = running().encoder().encode(envelope);
            ClientException refusal = slot.failure();
            if (refusal != null) {
                slot.skip();
                if (supervised.stopsAt(refusal)) {
                    failLater(refusal);
                    return;
                }
            }
            slots.add(slot);
            bytes += slot.bytes();
            running().writer().write(slot); // also if it is skipped: a transaction commits its offset
        }

        private void superviseFailure(Slot<K, V, P> slot) {
            ClientException refusal = slot.failure();
            if (refusal == null || slot.isSkipped()) {
                return;
            }
            // Without a writer, no later record would be written either.
            if (running().writer().hasStopped() || supervised.stopsAt(refusal)) {
                while (!slot.isSkipped()) {
                    slots.removeLast().skip();
                }
                abandoning = true;
                failLater(refusal);
            }
            slot.skip();
        }

        private void failLater(Throwable reason) {
            if (failure == null) {
                failure = reason;
                running().writer().streamFailed(reason);
            }
            if (!isClosed(in)) {
                cancel(in, reason);
            }
        }

        private void advance() {
            if (running == null) {
                return;
            }
            // Read first: whatever is done before the writer stops must be emitted before the stream fails.
            Throwable stopped = running.writer().stopped().getNow(null);
            for (Slot<K, V, P> slot = refused.poll(); slot != null; slot = refused.poll()) {
                superviseFailure(slot);
            }
            boolean waitsForDemand = emit();
            if (isClosed(in) && slots.isEmpty()) {
                end();
            } else if (stopped != null) {
                failLater(stopped);
                if (!waitsForDemand) {
                    end();
                }
            } else if (!isClosed(in) && !hasBeenPulled(in) && hasCapacity()) {
                pull(in);
            }
        }

        /** Returns true if a result is left that only lacks demand. */
        private boolean emit() {
            for (Slot<K, V, P> first = slots.peekFirst(); first != null && first.isDone(); first = slots.peekFirst()) {
                if (first.failure() != null && !first.isSkipped()) {
                    superviseFailure(first);
                } else if (first.isSkipped() || isAvailable(out)) {
                    bytes -= slots.removeFirst().bytes();
                    if (!first.isSkipped()) {
                        push(out, first.results());
                    }
                } else {
                    return true;
                }
            }
            return false;
        }

        private boolean hasCapacity() {
            ProducerSettings<K, V> limits = running().parts().settings();
            return slots.size() < limits.parallelism()
                    && bytes < limits.bufferBytes()
                    && running().writer().isReady();
        }

        private void end() {
            if (failure == null) {
                completeStage();
            } else {
                failStage(failure);
            }
        }
    }
}
