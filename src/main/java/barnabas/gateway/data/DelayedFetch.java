package barnabas.gateway.data;

import akka.actor.Cancellable;
import barnabas.access.Permissions;
import barnabas.broker.Leaders.Leader;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.metadata.BrokerImage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.NodeEndpoint;
import org.jspecify.annotations.Nullable;

/**
 * A Fetch request that may have to wait for more records. It is answered when there are enough bytes, when the client
 * should learn something at once, such as an error or a truncated log, or when the client's maximum wait is over. Runs
 * on the connection's thread, except {@link #wake} and {@link #readCold}.
 */
final class DelayedFetch {
    /** Kafka's {@code fetch.max.bytes}. */
    private static final int MAX_BYTES = 55 << 20;

    /**
     * Limit for batches that are read from the disk. They should still be in the page cache when the client takes them,
     * and other fetches need the thread that reads them.
     */
    private static final int COLD_MAX_BYTES = 8 << 20;

    /** The longest wait, even if the client allows more, because a waiting fetch holds memory. */
    private static final int WAIT_MAX_MS = 30_000;

    /** Clients do not pause when they are referred to a leader, so a leader without a lease has to (rule T2). */
    private static final int NO_LEASE_PAUSE_MS = 100;

    private static final short NODE_ENDPOINTS_SINCE = 16;

    private final short version;
    private final String listener;
    private final String clientId;
    private final FetchRequestData request;
    private final IsolationLevel isolation;
    private final Permissions permissions;
    private final FetchSessions.Turn turn;
    private final FetchReader reader;
    private final Reply<FetchResponseData> reply;
    private final FetchWatch.Viewer viewer;
    private final FetchWatch.Waiter waiter;
    private final AtomicBoolean woken = new AtomicBoolean();
    private final Executor coldReads;
    private final BiFunction<Duration, Runnable, Cancellable> delay;
    private @Nullable Cancellable timer;
    /** Changes of the partitions wake this fetch. */
    private boolean waits;

    private boolean timeIsOver;
    /** Another thread is reading for this fetch. */
    private boolean looking;
    /** Something has changed since that read began. */
    private boolean lookAgain;

    private boolean answered;

    /**
     * Creates a fetch. {@link #begin} starts it.
     *
     * @param coldReads runs reads that may wait for the disk
     * @param delay runs a step once after the given time, on any thread
     */
    DelayedFetch(
            ApiRequest<FetchRequestData> request,
            FetchSessions.Turn turn,
            FetchReader reader,
            Executor coldReads,
            BiFunction<Duration, Runnable, Cancellable> delay,
            Reply<FetchResponseData> reply) {
        this.version = request.version();
        this.listener = request.listener();
        this.clientId = request.clientId();
        this.request = request.body();
        this.isolation = request.body().isolationLevel() == IsolationLevel.READ_COMMITTED.id()
                ? IsolationLevel.READ_COMMITTED
                : IsolationLevel.READ_UNCOMMITTED;
        this.permissions = request.permissions();
        this.viewer = new FetchWatch.Viewer(
                permissions.client(), isolation, request.body().rackId());
        this.waiter = new FetchWatch.Waiter(isolation, this::wake);
        this.turn = turn;
        this.reader = reader;
        this.coldReads = coldReads;
        this.delay = delay;
        this.reply = reply;
    }

    void begin() {
        timeIsOver = request.maxWaitMs() <= 0;
        reply.onDisconnect(() -> stopWaiting(true));
        look();
    }

    private void wake() {
        if (woken.compareAndSet(false, true)) {
            reply.later(this::again);
        }
    }

    private void again() {
        woken.set(false);
        look();
    }

    private void endWait() {
        timeIsOver = true;
        look();
    }

    /**
     * Reads from memory on this thread, or on another thread if the batches may have to come from the disk. There is
     * only one read at a time.
     */
    private void look() {
        if (answered || looking) {
            lookAgain = looking;
            return;
        }
        // A client that names all its partitions may never continue a session, so it registers only to wait.
        FetchWatch.Look look = reader.look(turn.watch(), viewer, waits || !FetchSessions.beginsAnew(request));
        boolean hot = reader.isHot(look, isolation);
        int room = reply.room();
        int maxBytes = Math.min(Math.min(Math.max(request.maxBytes(), 0), hot ? MAX_BYTES : COLD_MAX_BYTES), room);
        FetchReader.Allowance allowance =
                new FetchReader.Allowance(maxBytes, room > 0, isolation, request.rackId(), permissions);
        if (hot) {
            judge(look, reader.read(look, allowance), maxBytes);
        } else {
            looking = true;
            coldReads.execute(() -> readCold(look, allowance));
        }
    }

    private void readCold(FetchWatch.Look look, FetchReader.Allowance allowance) {
        try {
            FetchReader.Found found = reader.read(look, allowance);
            reply.later(() -> {
                looking = false;
                judge(look, found, allowance.maxBytes());
            });
        } catch (RuntimeException bug) {
            reply.fail(bug);
        }
    }

    /** Answers if {@code found} is enough or the time is over, and waits otherwise. */
    private void judge(FetchWatch.Look look, FetchReader.Found found, int maxBytes) {
        if (answered) {
            return;
        }
        turn.watch().settle(look, found.results(), isolation);
        // Do not wait for more bytes than the response may have.
        boolean enough = found.bytes() > 0 && found.bytes() >= Math.min(request.minBytes(), maxBytes);
        if (enough || timeIsOver || found.answerNow() || request.minBytes() <= 0) {
            stopWaiting(false);
            respond(look, found);
        } else if (!waits) {
            waits = true;
            turn.watch().await(waiter);
            // Read once more, because batches that arrived before this moment did not wake this fetch.
            look();
            if (!answered) {
                timer = delay.apply(
                        Duration.ofMillis(Math.min(request.maxWaitMs(), WAIT_MAX_MS)),
                        () -> reply.later(this::endWait));
            }
        } else if (lookAgain) {
            lookAgain = false;
            look();
        }
    }

    private void respond(FetchWatch.Look look, FetchReader.Found found) {
        if (!timeIsOver && FetchReader.refersToItself(look, found)) {
            timer = delay.apply(
                    Duration.ofMillis(Math.min(request.maxWaitMs(), NO_LEASE_PAUSE_MS)),
                    () -> reply.later(() -> reply.send(response(look, found.results()))));
        } else {
            reply.send(response(look, found.results()));
        }
    }

    private void stopWaiting(boolean disconnected) {
        answered = true;
        turn.watch().leave(waiter, disconnected);
        if (timer != null) {
            timer.cancel();
        }
    }

    private FetchResponseData response(FetchWatch.Look look, List<PartitionResult> results) {
        reader.count(results, clientId);
        List<PartitionResult> told = turn.sessionId() == FetchSessions.NO_SESSION
                ? results
                : turn.watch().news(look, results);
        List<FetchableTopicResponse> topics = new ArrayList<>();
        PartitionFetch.Key last = null;
        for (PartitionResult result : told) {
            if (last == null || !last.sameTopic(result.key())) {
                topics.add(new FetchableTopicResponse()
                        .setTopic(result.key().topic())
                        .setTopicId(result.key().topicId()));
            }
            last = result.key();
            topics.get(topics.size() - 1).partitions().add(result.data());
        }
        FetchResponseData response =
                new FetchResponseData().setSessionId(turn.sessionId()).setResponses(topics);
        if (version >= NODE_ENDPOINTS_SINCE) {
            nameLeaders(told, response);
        }
        return response;
    }

    private void nameLeaders(List<PartitionResult> told, FetchResponseData response) {
        LeaderHints way = reader.wayOn();
        for (PartitionResult result : told) {
            Leader leader = way.after(result.data().errorCode(), result.key());
            if (leader != null) {
                result.data()
                        .currentLeader()
                        .setLeaderId(leader.broker().value())
                        .setLeaderEpoch(leader.epoch());
            }
        }
        for (BrokerImage broker : way.endpoints()) {
            BrokerImage.Place place = broker.place(listener);
            response.nodeEndpoints()
                    .add(new NodeEndpoint()
                            .setNodeId(broker.id().value())
                            .setHost(place.host())
                            .setPort(place.port())
                            .setRack(broker.rack()));
        }
    }
}
