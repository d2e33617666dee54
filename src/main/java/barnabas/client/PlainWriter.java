package barnabas.client;

import barnabas.client.produce.OutgoingRecord;
import java.util.function.Consumer;

/** Writes envelopes outside of transactions. It writes what it has accepted, however its stream ends. */
final class PlainWriter<K, V, P> extends EnvelopeWriter<K, V, P> {
    private final SenderParts sender;

    // Created once, because that is slow in a short run, in which Java does not optimize it away.
    private final Consumer<OutgoingRecord> send;
    private final Consumer<Slot<K, V, P>> finish = this::finish;

    PlainWriter(Parts<K, V> parts, Listener<K, V, P> listener) {
        super(parts, listener);
        this.sender = new SenderParts(actor(), parts.resolved(), this::stop, null, () -> {});
        this.send = sender::send;
    }

    @Override
    SenderParts sender() {
        return sender;
    }

    @Override
    void onEnvelope(Slot<K, V, P> slot) {
        slot.send(send, finish);
    }

    @Override
    void onFlush() {
        sender.flush();
    }

    @Override
    void onStreamFailure(Throwable reason) {
        sender.flush();
    }

    @Override
    void onClose() {
        sender.flush();
        whenIdle(() -> stop(null));
    }
}
