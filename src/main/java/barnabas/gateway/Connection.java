package barnabas.gateway;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Cancellable;
import akka.actor.DeadLetterSuppression;
import akka.actor.PoisonPill;
import akka.io.Tcp;
import akka.io.TcpMessage;
import barnabas.queue.SessionEnd;
import barnabas.sockets.WireChannel;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import scala.PartialFunction;
import scala.runtime.BoxedUnit;

/**
 * Serves one client's socket. It passes the requests of its {@link RequestInput} to the handlers, and writes
 * their responses in the order of the requests. Akka only accepts the connection and closes it.
 *
 * <p>open --client closes its side, {@link Command#DRAIN}--> finishing --all requests answered, all responses
 * written--> closing; open, finishing --invalid input, {@code disconnect}--> deaf (ignores its input, writes what is
 * ready) --all written--> closing; any --deadline--> aborted.
 */
final class Connection extends AbstractActor implements PendingRequest.Owner, ByteBudget.Waiter {
    /** While a connection holds this many bytes of responses, it handles no further request. */
    private static final int UNSENT_HIGH = 1 << 20;
    /** Bytes written to the socket at a time, so that other connections get the thread too. */
    private static final int WRITE_MAX = 4 << 20;
    /** How often in a row a connection writes responses and handles further requests before it yields the thread. */
    private static final int TURNS_MAX = 8;
    /** Approximate memory for each field of a parsed request. */
    private static final int FIELD_BYTES = 32;
    /** One response takes at most a quarter of the bytes that are left for all. */
    private static final int RESPONSE_BYTES_SHARE = 4;
    /** With less room than this, a fetch should wait instead of returning a few records. */
    private static final int RESPONSE_BYTES_MIN = 64 << 10;

    private static final int LENGTH_BYTES = 4;

    /** Messages from the listener, and from the connection to itself. */
    enum Command implements DeadLetterSuppression {
        /** The socket can be read or written. */
        READY,
        /** The connection may be able to read or handle more. */
        READ,
        /** The client has waited long enough, after it had exceeded a quota. */
        CONTINUE,
        /** All responses that were ready before this command are in the queue. */
        WRITE,
        /** The deadline has passed, unless something has happened since. */
        CHECK_DEADLINE,
        /** Answer the requests that have arrived, then close. */
        DRAIN
    }

    private record Step(Runnable step) implements DeadLetterSuppression {}

    private final ActorRef tcp;
    private final WireChannel channel;
    private final InetSocketAddress peer;
    private final ListenerContext shared;
    private final Deadlines deadlines;
    private final RequestDispatcher dispatcher;
    private final RequestInput input;
    private final ResponseQueue responses = new ResponseQueue();
    private final Throttle throttle;
    private final Responder responder;
    private final long openedNanos = System.nanoTime();
    private Cancellable pauseTimer = Cancellable.alreadyCancelled();

    /** Bytes of the budget held by requests that are not answered yet. */
    private long requestBytes;
    /** The connection waits until the socket takes more bytes. */
    private boolean writing;
    /** The connection will get {@link Command#WRITE}. */
    private boolean writeScheduled;
    /** The connection reads nothing more. */
    private boolean finishing;
    /** The connection also ignores what it has already read. */
    private boolean discardsInput;

    private boolean closing;
    /** The client was refused. It gets time to read why. */
    private boolean refused;

    private boolean outputClosed;
    /** The newest request, if its handler wants to know when another one follows ({@link Reply#onNext}). */
    private @Nullable PendingRequest waiting;

    /** Null unless a request has opened a share session. */
    private @Nullable Consumer<SessionEnd> endShareSession;

    private SessionEnd sessionEnd = SessionEnd.BY_MEMBER;

    /** The thread that is running this actor. Responses given on it need no message. */
    private @Nullable Thread actorThread;

    Connection(ActorRef tcp, SocketChannel socket, InetSocketAddress peer, ListenerContext shared, AtomicLong deadline)
            throws IOException {
        ActorRef self = getSelf();
        this.tcp = tcp;
        this.channel = shared.security().channels().open(socket, () -> self.tell(Command.READY, ActorRef.noSender()));
        this.peer = peer;
        this.shared = shared;
        this.dispatcher = new RequestDispatcher(shared, peer.getAddress(), channel);
        var entry = shared.unauthenticated().add(peer.getAddress(), () -> self.tell(PoisonPill.getInstance(), self));
        this.deadlines = new Deadlines(shared.limits(), dispatcher::isAuthenticated, entry, deadline);
        this.input = new RequestInput(channel, dispatcher, shared.requests(), this);
        this.throttle = new Throttle(shared.security().usage(), dispatcher.session(), this::pause);
        this.responder = new Responder(shared, peer, responses, throttle);
    }

    @Override
    public void preStart() {
        tcp.tell(TcpMessage.register(getSelf()), getSelf());
        advance();
    }

    @Override
    public void postStop() throws IOException {
        pauseTimer.cancel();
        deadlines.close();
        channel.close();
        dispatcher.close();
        input.close();
        shared.requests().requestEnded(requestBytes);
        responses.dropWaiting();
        shared.responses().release(responses.heldBytes());
        if (endShareSession != null) {
            endShareSession.accept(sessionEnd);
        }
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(PendingRequest.class, this::onAnswered)
                .match(Step.class, this::onStep)
                .match(Command.class, this::onCommand)
                .match(Tcp.ConnectionClosed.class, closed -> getContext().stop(getSelf()))
                .build();
    }

    @Override
    public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
        actorThread = Thread.currentThread();
        long began = throttle.countsTime() ? System.nanoTime() : 0;
        try {
            super.aroundReceive(receive, message);
        } finally {
            actorThread = null;
            if (began != 0) {
                throttle.recordBusyTime(System.nanoTime() - began);
            }
        }
    }

    private void onReady() {
        writing = false;
        deadlines.onReceived();
        read();
        advance();
    }

    private void read() {
        try {
            input.onReady(refused);
        } catch (EOFException ended) {
            refused = false;
            onPeerClosed(); // a client may close its side and still wait for responses
        } catch (SSLException refusal) {
            refuse("TLS: " + refusal.getMessage());
        } catch (IOException reset) {
            close(TcpMessage.abort());
        }
    }

    /**
     * Many requests may be answered at the same moment. Their responses share one write to the socket. If no other
     * request waits, the response is written at once.
     */
    private void onAnswered(PendingRequest pending) {
        PendingRequest.Answer answer = pending.answer();
        if (answer != null) {
            queueAnswer(pending, answer);
        }
        if (responses.inFlight() == 0) {
            advance();
        } else if (!writeScheduled) {
            writeScheduled = true;
            getSelf().tell(Command.WRITE, ActorRef.noSender());
        }
    }

    private void onStep(Step step) {
        try {
            step.step().run();
        } catch (RuntimeException e) {
            shared.log().error(peer, "a waiting request failed", e);
            dropPendingRequests();
        }
        advance();
    }

    private void onCommand(Command command) {
        switch (command) {
            case READY -> onReady();
            case READ -> advance();
            case CONTINUE -> {
                throttle.endPause();
                advance();
            }
            case WRITE -> {
                writeScheduled = false;
                advance();
            }
            case DRAIN -> {
                finish();
                advance();
            }
            case CHECK_DEADLINE -> {
                String reason = deadlines.timeoutReason(shared.responses().isScarce());
                if (reason != null) {
                    abort(reason);
                }
            }
        }
    }

    private void onPeerClosed() {
        finish();
        if (input.isMidFrame()) {
            logClose("client disconnected in the middle of a request, bytes=" + input.buffered());
            dropPendingRequests();
        }
        advance();
    }

    /** Handles the frames that have arrived, writes the responses that are ready, and then reads on or closes. */
    private void advance() {
        if (closing) {
            return;
        }
        boolean wantsMore = handleFrames();
        int turns = 0;
        while (write() && !wantsMore && turns < TURNS_MAX) {
            turns++;
            wantsMore = handleFrames();
        }
        if (turns == TURNS_MAX) {
            wake();
        }
        if (closing) {
            return;
        }
        if (refused && responses.isIdle()) {
            halfCloseAndDrain();
            return;
        }
        if (finishing && responses.isIdle()) {
            deadlines.onClosing();
            close(TcpMessage.close());
            return;
        }
        if (!dispatcher.chargeBudget(input.heldBytes() + requestBytes)) {
            abort("the clients that have not authenticated use too much memory");
            return;
        }
        if (wantsMore) {
            input.readMore();
        }
        deadlines.update(
                writing, finishing, wantsMore && input.isMidFrame(), responses.inFlight() > 0 || throttle.isWaiting());
    }

    /**
     * Handles the frames that have arrived. Returns whether all of them are handled and the connection can take more.
     */
    private boolean handleFrames() {
        try {
            while (!discardsInput
                    && !throttle.isWaiting()
                    && responses.inFlight() < dispatcher.requestsInFlightMax()
                    && mayAnswer()) {
                ByteBuffer frame = input.next();
                if (frame == null) {
                    return true;
                }
                deadlines.onRequest();
                handle(frame);
            }
        } catch (UnsupportedApiException e) {
            shared.log()
                    .warnOnce(
                            peer,
                            "closed: " + e.getMessage() + " software=" + dispatcher.software(),
                            " client-id=" + e.clientId());
            dropPendingRequests();
        } catch (BadRequestException e) {
            logClose(e.getMessage());
            dropPendingRequests();
        }
        return false;
    }

    /**
     * Whether there is room for a further response. A client that has read all its responses is served even when slow
     * readers have used up the budget.
     */
    private boolean mayAnswer() {
        long unsent = responses.heldBytes();
        return unsent == 0
                || (unsent < UNSENT_HIGH
                        && dispatcher.isAuthenticated()
                        && shared.responses().available() > 0);
    }

    private void handle(ByteBuffer frame) {
        int frameBytes = LENGTH_BYTES + frame.remaining();
        RequestParser.Call call = dispatcher.parse(frame);
        long parsedBytes = (long) call.fields() * FIELD_BYTES;
        shared.requests().requestBegan(this, frameBytes, parsedBytes);
        input.onFrameHandled(frameBytes);
        requestBytes += frameBytes + parsedBytes;
        PendingRequest pending = new PendingRequest(call, this, frameBytes, frameBytes + parsedBytes);
        responses.add(pending);
        notifyNewestRequest();
        try {
            dispatcher.dispatch(call, pending);
        } catch (RuntimeException e) {
            pending.fail(e);
        }
    }

    private void queueAnswer(PendingRequest pending, PendingRequest.Answer answer) {
        requestBytes -= pending.heldBytes();
        shared.requests().requestEnded(pending.heldBytes());
        if (discardsInput) {
            return;
        }
        if (dispatcher.isRevoked()) {
            logClose("the user was deleted or has another password");
            dropPendingRequests();
            return;
        }
        Responder.Next next = responder.respond(pending, answer);
        if (next != Responder.Next.CONTINUE) {
            dropPendingRequests();
            refused = next == Responder.Next.REFUSE;
        }
    }

    /** Handles no request for this time, because the client is throttled by a quota or by rule C7. */
    private void pause(long millis) {
        shared.meters().throttled(millis);
        ActorSystem system = getContext().getSystem();
        pauseTimer.cancel();
        pauseTimer = system.scheduler()
                .scheduleOnce(
                        Duration.ofMillis(millis),
                        getSelf(),
                        Command.CONTINUE,
                        getContext().getDispatcher(),
                        ActorRef.noSender());
    }

    /**
     * Writes as much as the socket takes. If something is left, waits until it takes more. Returns whether the socket
     * took anything.
     */
    private boolean write() {
        if (writing || responses.nothingUnsent()) {
            return false;
        }
        deadlines.onWriteProgress();
        try {
            int written = responses.writeTo(channel, WRITE_MAX);
            shared.responses().release(written);
            deadlines.onWriteProgress();
            if (!responses.nothingUnsent()) {
                writing = true;
                channel.awaitWritable();
            }
            return written > 0;
        } catch (IOException e) {
            abort("a response could not be sent: " + e.getMessage());
            return false;
        }
    }

    private void logClose(@Nullable String reason) {
        shared.log().warn(peer, "closed: " + reason);
    }

    private void finish() {
        finishing = true;
        throttle.endPause();
        input.end();
        notifyNewestRequest();
        deadlines.onWriteProgress();
    }

    /** Drops the requests that have no response yet. Responses that are ready are still sent. */
    private void dropPendingRequests() {
        finish();
        discardsInput = true;
        long before = responses.heldBytes();
        responses.dropWaiting();
        shared.responses().release(before - responses.heldBytes());
    }

    /**
     * Ends the connection so that the client learns the reason. If the socket were closed while bytes of the client are
     * unread, the system would discard what the client has not read yet.
     */
    private void refuse(String reason) {
        logClose(reason);
        dropPendingRequests();
        refused = true;
    }

    private void halfCloseAndDrain() {
        try {
            if (!outputClosed) {
                outputClosed = true;
                deadlines.onRefused();
                channel.closeOutput();
            }
            input.await();
        } catch (IOException reset) {
            close(TcpMessage.abort());
        }
    }

    private void abort(String reason) {
        logClose(reason);
        dropPendingRequests();
        close(TcpMessage.abort());
    }

    private void close(Tcp.Command how) {
        closing = true;
        try {
            channel.close();
        } catch (IOException e) {
            shared.log().warn(peer, "could not close the connection: " + e.getMessage());
        }
        tcp.tell(how, getSelf());
    }

    @Override
    public void onAnswered(PendingRequest pending, PendingRequest.Answer answer) {
        if (Thread.currentThread().equals(actorThread)) {
            queueAnswer(pending, answer);
        } else {
            getSelf().tell(pending, ActorRef.noSender());
        }
    }

    @Override
    public void execute(Runnable step) {
        getSelf().tell(new Step(step), ActorRef.noSender());
    }

    @Override
    public void refer(Referral referral) {
        execute(() -> {
            Duration age = Duration.ofNanos(System.nanoTime() - openedNanos);
            if (!finishing && referral.closes(dispatcher.software(), age, endShareSession != null)) {
                logClose(referral.reason());
                sessionEnd = SessionEnd.BY_REFERRAL;
                finish();
                refused = true;
            }
        });
    }

    @Override
    public void holdShareSession(Consumer<SessionEnd> end) {
        endShareSession = end;
    }

    @Override
    public void notifyOnNextRequest(PendingRequest pending) {
        waiting = pending;
    }

    /**
     * Notifies the newest request that another one follows or that none will. Earlier requests were notified when the
     * next one arrived.
     */
    private void notifyNewestRequest() {
        PendingRequest pending = waiting;
        waiting = null;
        if (pending != null) {
            pending.notifyOfNext();
        }
    }

    @Override
    public int recordBytesAvailable() {
        long freeBytes = Math.min(Integer.MAX_VALUE, shared.responses().available() / RESPONSE_BYTES_SHARE);
        return freeBytes < RESPONSE_BYTES_MIN ? 0 : (int) freeBytes;
    }

    @Override
    public void wake() {
        getSelf().tell(Command.READ, ActorRef.noSender());
    }
}
