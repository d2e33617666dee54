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
import java.util.concurrent.RejectedExecutionException;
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
    private final FetchSessions.SessionUse sessionUse;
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
    private boolean reading;
    /** Something has changed since that read began. */
    private boolean readAgain;

    private volatile boolean answered;

    /**
     * Creates a fetch. {@link #begin} starts it.
     *
     * @param coldReads runs reads that may wait for the disk
     * @param delay runs a step once after the given time, on any thread
     */
    DelayedFetch(
            ApiRequest<FetchRequestData> request,
            FetchSessions.SessionUse sessionUse,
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
        this.sessionUse = sessionUse;
        this.reader = reader;
        this.coldReads = coldReads;
        this.delay = delay;
        this.reply = reply;
    }

    void begin() {
        timeIsOver = request.maxWaitMs() <= 0;
        reply.onDisconnect(() -> stopWaiting(true));
        read();
    }

    private void wake() {
        if (woken.compareAndSet(false, true)) {
            reply.execute(this::onWake);
        }
    }

    private void onWake() {
        woken.set(false);
        read();
    }

    private void endWait() {
        timeIsOver = true;
        read();
    }

    /**
     * Reads from memory on this thread, or on another thread if the batches may have to come from the disk. There is
     * only one read at a time.
     */
    private void read() {
        if (answered || reading) {
            readAgain = reading;
            return;
        }
        // A client that names all its partitions may never continue a session, so it registers only to wait.
        FetchWatch.Pass pass =
                reader.beginPass(sessionUse.watch(), viewer, waits || !FetchSessions.isFullFetch(request));
        boolean hot = reader.isLikelyCached(pass, isolation);
        int availableBytes = reply.recordBytesAvailable();
        int maxBytes =
                Math.min(Math.min(Math.max(request.maxBytes(), 0), hot ? MAX_BYTES : COLD_MAX_BYTES), availableBytes);
        FetchReader.Allowance allowance =
                new FetchReader.Allowance(maxBytes, availableBytes > 0, isolation, request.rackId(), permissions);
        if (hot) {
            respondOrWait(pass, reader.read(pass, allowance), maxBytes);
        } else {
            beginColdRead(pass, allowance);
        }
    }

    private void beginColdRead(FetchWatch.Pass pass, FetchReader.Allowance allowance) {
        reading = true;
        try {
            coldReads.execute(() -> readCold(pass, allowance));
        } catch (RejectedExecutionException full) {
            // Like a fetch without memory for its response, it gets offsets and errors, but no records.
            reading = false;
            FetchReader.Allowance noBytes =
                    new FetchReader.Allowance(0, false, isolation, request.rackId(), permissions);
            respondOrWait(pass, reader.read(pass, noBytes), 0);
        }
    }

    private void readCold(FetchWatch.Pass pass, FetchReader.Allowance allowance) {
        if (answered) {
            return; // the client has gone while this read waited for a thread
        }
        try {
            FetchReader.Found found = reader.read(pass, allowance);
            reply.execute(() -> {
                reading = false;
                respondOrWait(pass, found, allowance.maxBytes());
            });
        } catch (RuntimeException bug) {
            reply.fail(bug);
        }
    }

    /** Answers if {@code found} is enough or the time is over, and waits otherwise. */
    private void respondOrWait(FetchWatch.Pass pass, FetchReader.Found found, int maxBytes) {
        if (answered) {
            return;
        }
        sessionUse.watch().markIdle(pass, found.results(), isolation);
        // Do not wait for more bytes than the response may have.
        boolean enough = found.bytes() > 0 && found.bytes() >= Math.min(request.minBytes(), maxBytes);
        if (enough || timeIsOver || found.answerNow() || request.minBytes() <= 0) {
            stopWaiting(false);
            respond(pass, found);
        } else if (!waits) {
            waits = true;
            sessionUse.watch().addWaiter(waiter);
            // Read once more, because batches that arrived before this moment did not wake this fetch.
            read();
            if (!answered) {
                timer = delay.apply(
                        Duration.ofMillis(Math.min(request.maxWaitMs(), WAIT_MAX_MS)),
                        () -> reply.execute(this::endWait));
            }
        } else if (readAgain) {
            readAgain = false;
            read();
        }
    }

    private void respond(FetchWatch.Pass pass, FetchReader.Found found) {
        if (!timeIsOver && FetchReader.isRefusedForLease(pass, found)) {
            timer = delay.apply(
                    Duration.ofMillis(Math.min(request.maxWaitMs(), NO_LEASE_PAUSE_MS)),
                    () -> reply.execute(() -> reply.send(response(pass, found.results()))));
        } else {
            reply.send(response(pass, found.results()));
        }
    }

    private void stopWaiting(boolean disconnected) {
        answered = true;
        sessionUse.watch().removeWaiter(waiter, disconnected);
        if (timer != null) {
            timer.cancel();
        }
    }

    private FetchResponseData response(FetchWatch.Pass pass, List<PartitionResult> results) {
        reader.report(results, clientId);
        List<PartitionResult> returned = sessionUse.sessionId() == FetchSessions.NO_SESSION
                ? results
                : sessionUse.watch().takeChanged(pass, results);
        List<FetchableTopicResponse> topics = new ArrayList<>();
        PartitionFetch.Key last = null;
        for (PartitionResult result : returned) {
            if (last == null || !last.sameTopic(result.key())) {
                topics.add(new FetchableTopicResponse()
                        .setTopic(result.key().topic())
                        .setTopicId(result.key().topicId()));
            }
            last = result.key();
            topics.getLast().partitions().add(result.data());
        }
        FetchResponseData response =
                new FetchResponseData().setSessionId(sessionUse.sessionId()).setResponses(topics);
        if (version >= NODE_ENDPOINTS_SINCE) {
            addLeaderHints(returned, response);
        }
        return response;
    }

    private void addLeaderHints(List<PartitionResult> returned, FetchResponseData response) {
        LeaderHints hints = reader.leaderHints();
        for (PartitionResult result : returned) {
            Leader leader = hints.leaderAfter(result.data().errorCode(), result.key());
            if (leader != null) {
                result.data()
                        .currentLeader()
                        .setLeaderId(leader.broker().value())
                        .setLeaderEpoch(leader.epoch());
            }
        }
        for (BrokerImage broker : hints.endpoints()) {
            BrokerImage.Place address = broker.address(listener);
            response.nodeEndpoints()
                    .add(new NodeEndpoint()
                            .setNodeId(broker.id().value())
                            .setHost(address.host())
                            .setPort(address.port())
                            .setRack(broker.rack()));
        }
    }
}
