package barnabas.client;

/** Writes envelopes outside of transactions. It writes what it has accepted, however its stream ends. */
final class PlainWriter<K, V, P> extends EnvelopeWriter<K, V, P> {
    private final SenderParts sender;

    PlainWriter(Parts<K, V> parts, Listener<K, V, P> listener) {
        super(parts, listener);
        this.sender = new SenderParts(actor(), parts.resolved(), this::stop, null, () -> {});
    }

    @Override
    SenderParts sender() {
        return sender;
    }

    @Override
    void onEnvelope(Slot<K, V, P> slot) {
        slot.send(sender::send, this::finish);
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
