package barnabas.gateway.data;

import akka.actor.Scheduler;
import barnabas.events.Events;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.metrics.Meters;
import barnabas.quota.Usage;
import java.util.concurrent.Executor;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import scala.concurrent.ExecutionContext;

/**
 * Answers Fetch at once, or waits for more records until the client's maximum wait is over. Recent batches are read on
 * the connection's thread, older ones on threads that may wait for the disk. Every client is served as a consumer,
 * whatever replica id it sends, because brokers replicate over links of their own.
 */
public final class FetchHandler implements ApiHandler<FetchRequestData, FetchResponseData> {
    private static final short TOPIC_ID_SINCE = 13;

    private final FetchReader reader;
    private final FetchSessions sessions;
    private final Scheduler scheduler;
    private final ExecutionContext timers;
    private final Executor coldReads;
    private final FetchQuota quota;

    /**
     * {@code scheduler} and {@code timers} end the waits of fetches that found too little.
     *
     * @param events gets an event for each refused fetch
     * @param coldReads runs reads that may wait for the disk. At most one task for each fetch waits there, and it holds
     *     no batches
     * @param usage what clients have used of their quotas
     */
    public FetchHandler(
            PartitionLookup partitions,
            ReadReplicas readReplicas,
            Meters meters,
            Events events,
            FetchSessions sessions,
            Scheduler scheduler,
            ExecutionContext timers,
            Executor coldReads,
            Usage usage) {
        this.reader = new FetchReader(partitions, readReplicas, meters, events);
        this.sessions = sessions;
        this.scheduler = scheduler;
        this.timers = timers;
        this.coldReads = coldReads;
        this.quota = new FetchQuota(usage);
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.FETCH;
    }

    @Override
    public void handle(ApiRequest<FetchRequestData> request, Reply<FetchResponseData> reply) {
        int throttleMs = quota.throttleMs(request);
        if (throttleMs > 0 && FetchSessions.isFullFetch(request.body())) {
            reply.send(
                    new FetchResponseData().setThrottleTimeMs(throttleMs)); // without a session the client asks again
            return;
        }
        boolean byTopicId = request.version() >= TOPIC_ID_SINCE;
        FetchSessions.SessionUse sessionUse = sessions.begin(request.body(), byTopicId);
        if (sessionUse.error() != Errors.NONE) {
            reply.send(new FetchResponseData().setErrorCode(sessionUse.error().code()));
            return;
        }
        if (throttleMs > 0) {
            reply.send(new FetchResponseData()
                    .setThrottleTimeMs(throttleMs)
                    .setSessionId(request.body().sessionId()));
            return;
        }
        request.body().setMaxBytes(quota.limit(request, request.body().maxBytes()));
        new DelayedFetch(
                        request,
                        sessionUse,
                        reader,
                        coldReads,
                        (after, step) -> scheduler.scheduleOnce(after, step, timers),
                        reply)
                .begin();
    }
}
