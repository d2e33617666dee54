package barnabas.replication;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of one TCP connection, and its flow control: what is queued for the other broker, and how many
 * received bytes the replicas still hold. The session begins when the other broker has sent the list of the partitions
 * that it leads. Thread-safe.
 */
final class LinkSession {
    /** A command for the connection's actor that does not come from the socket. */
    enum Command {
        /** There is something to write. */
        FLUSH,
        /** The connection has been replaced, or its broker is silent. */
        ABORT,
        /** Write what is queued, then close. */
        CLOSE
    }

    private final Consumer<Command> connection;
    private final boolean dialed;
    private final Outbox outbox;
    private final PendingEcho pendingEcho = new PendingEcho(this::ping);
    private final PendingRequests requests = new PendingRequests();
    private volatile Optional<Frame.Hello> hello = Optional.empty();
    private volatile @Nullable ReceiveWindow window;
    private volatile long number;

    /**
     * @param connection receives the commands
     * @param dialed whether this broker has dialed
     */
    LinkSession(Consumer<Command> connection, boolean dialed, LinkBudget outgoing) {
        this.connection = connection;
        this.dialed = dialed;
        this.outbox = new Outbox(outgoing);
    }

    boolean dialed() {
        return dialed;
    }

    Outbox outbox() {
        return outbox;
    }

    /** Sets how much this broker allows the other side to send before some of it is credited. */
    void setWindow(ReceiveWindow granted) {
        window = granted;
    }

    void onHello(Frame.Hello remoteHello) {
        hello = Optional.of(remoteHello);
        outbox.setWindow(remoteHello.window());
    }

    /** How the other side has introduced itself; empty before that. */
    Optional<Frame.Hello> hello() {
        return hello;
    }

    void onOpened(long sessionNumber) {
        number = sessionNumber;
    }

    /** The number of the session on this connection, once it has begun. */
    long number() {
        return number;
    }

    void sendControl(Frame frame) {
        wakeIf(outbox.offerControl(frame));
    }

    /** Sends a message. Returns false if there was no room for it. */
    boolean send(ByteBuffer frame, ByteBuffer records) {
        Outbox.Offer offer = outbox.offer(frame, records);
        wakeIf(offer == Outbox.Offer.WAKE);
        return offer != Outbox.Offer.FULL;
    }

    /** The requests that wait for a response in this session. */
    PendingRequests requests() {
        return requests;
    }

    /** Sends a request or a response. Returns false if there was no room for it. */
    boolean sendRequestOrResponse(Frame frame) {
        Outbox.Offer offer = outbox.offerRequestOrResponse(FrameCodec.encode(frame));
        wakeIf(offer == Outbox.Offer.WAKE);
        return offer != Outbox.Offer.FULL;
    }

    void ping() {
        credit(ReceiveWindow::remainingCredit);
        wakeIf(outbox.ping());
    }

    /** The same, if a ping is due in this round. */
    void pingInRound(PingPace pace, int links, long wallClockMs, long nowMs) {
        PingPace.Cadence cadence = pace.cadence(links, dialed, outbox.lastMessageMs(), nowMs);
        pingUnlessSentAfter(pace.cutoffInRoundMs(cadence, wallClockMs, nowMs));
    }

    /** Echoes a ping of the other side, and adds one of this side if that is almost due. */
    void echo(long sentMs, PingPace pace, int links, long nowMs) {
        wakeIf(outbox.echo(sentMs));
        PingPace.Cadence cadence = pace.cadence(links, dialed, outbox.lastMessageMs(), nowMs);
        pingUnlessSentAfter(pace.cutoffWithEchoMs(cadence, nowMs));
    }

    private void pingUnlessSentAfter(long sinceMs) {
        credit(ReceiveWindow::remainingCredit);
        wakeIf(outbox.pingUnlessSentAfter(sinceMs));
    }

    PendingEcho pendingEcho() {
        return pendingEcho;
    }

    /** The other side has processed this many bytes, in total, so that more can be sent. */
    void onCredit(long doneOfOther) {
        wakeIf(outbox.onCredit(doneOfOther));
    }

    /** These bytes have arrived on this connection, and are held from now on. */
    void hold(int bytes) {
        credit(granted -> granted.hold(bytes));
    }

    /** These bytes are no longer held. */
    void release(int bytes) {
        credit(granted -> granted.release(bytes));
    }

    private void credit(ToLongFunction<ReceiveWindow> step) {
        ReceiveWindow granted = window;
        long credit = granted == null ? ReceiveWindow.NONE : step.applyAsLong(granted);
        if (credit != ReceiveWindow.NONE) {
            wakeIf(outbox.credit(credit));
        }
    }

    /** The connection has ended. Gives back its parts of the budgets, and fails its requests. */
    void close() {
        outbox.close();
        ReceiveWindow granted = window;
        if (granted != null) {
            granted.close();
        }
        requests.end();
    }

    void abort() {
        connection.accept(Command.ABORT);
    }

    private void wakeIf(boolean asleep) {
        if (asleep) {
            connection.accept(Command.FLUSH);
        }
    }
}
