package barnabas.client;

import akka.Done;
import barnabas.client.consume.RecordLock;
import barnabas.client.consume.ShareConsumption;
import barnabas.client.net.ClientRuntime;
import barnabas.client.net.Failure;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.jspecify.annotations.Nullable;

/**
 * The actor of a share source: it takes part in the group, fetches, acknowledges and renews locks, whatever the
 * application's stream does (rule Q36). It waits for acknowledgements at its end as other sources wait for commits.
 */
final class ShareSourceActor extends RunningSource implements ShareConsumption.Listener {
    private final Inbox<RecordLock> inbox;
    private final ConsumerPlugins<?, ?> plugins;
    private final ShareConsumption consumption;
    private final SourceMetrics metrics;
    private final PendingResults pending = new PendingResults();
    private final CallbackQueue results = CallbackQueue.forResults();
    private long emitted;
    private boolean stopped;

    @SuppressWarnings("NullAway") // the consumption only keeps `this` for later
    ShareSourceActor(
            ClientRuntime runtime,
            ConsumerSettings<?, ?> settings,
            ConsumerSettings.Resolved resolved,
            Set<String> topics,
            ConsumerPlugins<?, ?> plugins,
            Inbox<RecordLock> inbox) {
        super(runtime, settings);
        this.inbox = inbox;
        this.plugins = plugins;
        this.metrics = new SourceMetrics(resolved.connection().clientId());
        this.consumption = new ShareConsumption(
                actor,
                actor.links(resolved.connection()),
                resolved.connection(),
                resolved.consume(),
                settings.shareOptions(),
                resolved.group().groupId(),
                topics,
                this);
    }

    /** The stage has demand, and its inbox is empty. */
    void onDemand() {
        actor.execute(consumption::onDemand);
    }

    void onTaken(RecordLock lock) {
        actor.execute(() -> {
            emitted++;
            consumption.onTaken(lock);
        });
    }

    /** The callbacks of the result may block. */
    CompletionStage<Done> acknowledge(RecordLock lock, AcknowledgeType type) {
        return results.relay(pending.<Done>ask(actor, reply -> {
            consumption.acknowledge(lock, type, reply);
            restartQuietPeriod();
        }));
    }

    @Override
    CompletionStage<Map<MetricName, Metric>> metrics() {
        return pending.ask(
                actor,
                reply -> reply.done(
                        metrics.ofShareSource(emitted, consumption.fetchedBytes(), consumption.assignedPartitions())));
    }

    @Override
    public void onStarted() {
        consumption.start();
        ConnectionChecker.start(
                actor,
                consumption::requestMetadata,
                consumption::metadataResponses,
                settings.connectionCheckerSettings(),
                this::endAfterFailure);
    }

    @Override
    public void onRecords(List<RecordLock> locks) {
        locks.forEach(inbox::add);
    }

    @Override
    public void onProgress() {
        leaveIfDone();
    }

    @Override
    public void onFailed(Failure failure) {
        endAfterFailure(ClientException.of(failure));
    }

    @Override
    boolean isStopped() {
        return stopped;
    }

    @Override
    void stopReading() {
        stopped = true;
        consumption.stop();
    }

    @Override
    void endStages(@Nullable Throwable failure) {
        inbox.end(failure);
    }

    @Override
    SourceEnding.Stream stream() {
        return new SourceEnding.Stream(!consumption.hasLocks(), consumption.isAcknowledging(), false);
    }

    @Override
    void leave() {
        stopSoon();
        consumption.leave(actor::stop);
    }

    @Override
    void close(Runnable then) {
        consumption.close();
        pending.end(ClientException.giveUp("the source has ended, and its locks with it", null));
        results.execute(() -> {
            plugins.close();
            then.run();
        });
    }
}
