package barnabas.client;

import barnabas.client.PartitionFeed.Fetched;
import barnabas.client.SourceEnding.Wait;
import barnabas.client.consume.Consumption;
import barnabas.client.net.ClientRuntime;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The actor of a source: it takes part in the group, fetches and commits, whatever the application's stream does.
 *
 * <p>The methods of the interfaces run in the actor. The others may be called in any thread.
 */
final class SourceActor extends RunningSource implements SourcePartitions.Owner, SourceCommits.Owner {
    private final SourceSpec<?, ?> spec;
    private final ConsumerPlugins<?, ?> plugins;
    private final Outlets outlets;
    private final PendingResults pending = new PendingResults();
    private final CallbackQueue interceptorCalls = CallbackQueue.inOrder();
    private final SourceMetrics metrics;
    private final SourceCommits commits;
    private final SourceQueries queries;
    private final RebalanceCallbacks callbacks;
    private final SourcePartitions partitions;
    private final Consumption consumption;

    @SuppressWarnings("NullAway") // the parts only keep `this` for later
    SourceActor(
            ClientRuntime runtime,
            SourceSpec<?, ?> spec,
            ConsumerSettings.Resolved resolved,
            ConsumerPlugins<?, ?> plugins,
            Outlets outlets) {
        super(runtime, spec.settings());
        this.spec = spec;
        this.plugins = plugins;
        this.outlets = outlets;
        this.metrics = new SourceMetrics(resolved.connection().clientId());
        this.commits = new SourceCommits(actor, resolved.group().groupId(), this);
        this.queries = new SourceQueries(
                actor,
                pending,
                commits,
                this::partitions,
                () -> resolved.reader(actor, settings.commitTimeout(), partitions()::onFailed));
        this.callbacks = new RebalanceCallbacks(
                actor, spec, new RestrictedConsumer(queries, resolved.consume().reset()), this::onFailure);
        this.partitions = new SourcePartitions(actor, spec, outlets, commits, callbacks, metrics, this);
        this.consumption = new Consumption(
                actor,
                actor.links(resolved.connection()),
                resolved.connection(),
                resolved.consume(),
                resolved.group(),
                spec.subscribed(),
                callbacks::notifyAssigned,
                partitions);
    }

    private SourcePartitions partitions() {
        return partitions;
    }

    /**
     * Downstream has demanded a record. A transactional flow demands none before its producer has its identity. Getting
     * it ends the transaction of a previous stream, and the group's offsets cannot be fetched before (rule X45).
     */
    void onDemand() {
        if (spec.elements().transactional()) {
            actor.execute(this::connect);
        }
    }

    /** A stage needs this chunk no longer. */
    void onChunkFinished(Fetched fetched) {
        actor.execute(() -> partitions.onChunkFinished(fetched));
    }

    void partitionStageStarted() {
        actor.execute(ending::stageStarted);
    }

    void partitionStageEnded(PartitionFeed feed) {
        actor.execute(() -> {
            ending.stageEnded();
            partitions.stageEnded(feed);
            restartQuietPeriod();
        });
    }

    @Override
    CompletionStage<Map<MetricName, Metric>> metrics() {
        return queries.ask(() -> metrics.snapshot(partitions.all()));
    }

    @Override
    public void onStarted() {
        if (!spec.elements().transactional()) {
            connect();
        }
    }

    private void connect() {
        if (!partitions.isStopped()) {
            consumption.start();
            ConnectionChecker.start(
                    actor,
                    consumption::requestMetadata,
                    consumption::metadataResponses,
                    settings.connectionCheckerSettings(),
                    this::onFailure);
            Duration refresh = settings.commitRefreshInterval();
            if (refresh != null) {
                consumption.refreshCommitsEvery(refresh);
            }
        }
    }

    @Override
    public Consumption consumption() {
        return consumption;
    }

    @Override
    public void onCommitted(Map<TopicPartition, OffsetAndMetadata> offsets) {
        metrics.recordCommit();
        if (!plugins.interceptors().isEmpty()) {
            interceptorCalls.execute(() -> Interceptors.onCommit(plugins.interceptors(), offsets));
        }
        restartQuietPeriod();
    }

    @Override
    public void onCommitEnded() {
        leaveIfDone();
    }

    @Override
    public void onTransactionCommitted(Map<TopicPartition, OffsetAndMetadata> offsets) {
        partitions.onCommitted(offsets);
    }

    /** If the last transaction was aborted, its records must be read again. So the source must not continue. */
    @Override
    public void onTransactionsEnded() {
        ClientException failure = ClientException.retry("the stream has ended its transactions before its source");
        if (!partitions.isStopped()) {
            endAfterFailure(failure);
        }
        partitions.setAbandoned(partitions.names(), true);
        leaveIfDone();
    }

    @Override
    public void onCommitterSeen(TopicPartition partition) {
        partitions.setAbandoned(outlets instanceof Outlets.Merged ? partitions.names() : Set.of(partition), false);
    }

    /** The records of a merged source take one way, so its last committer was also the one for all other partitions. */
    @Override
    public void onCommitterEnded(Set<TopicPartition> seen) {
        if (outlets instanceof Outlets.Partitioned) {
            partitions.setAbandoned(seen, true);
        } else if (!commits.hasCommitters()) {
            partitions.setAbandoned(partitions.names(), true);
        }
        restartQuietPeriod();
    }

    @Override
    public void onEndsReached() {
        end(null, Wait.FOR_RECORDS, Collections.max(List.of(settings.stopTimeout(), settings.revocationTimeout())));
    }

    @Override
    public void onFewerPartitions() {
        leaveIfDone();
    }

    @Override
    public void onFailure(Throwable failure) {
        endAfterFailure(failure);
    }

    @Override
    boolean isStopped() {
        return partitions.isStopped();
    }

    @Override
    void stopReading() {
        partitions.stop();
    }

    @Override
    void endStages(@Nullable Throwable failure) {
        partitions.endOutlets(failure);
    }

    @Override
    SourceEnding.Stream stream() {
        return new SourceEnding.Stream(partitions.areSettled(), !commits.isIdle(), commits.hasCommitters());
    }

    @Override
    void leave() {
        callbacks.notifyStopped(partitions.names(), settings.stopTimeout().plus(settings.commitTimeout()), () -> {
            commits.refuseMore();
            stopSoon();
            consumption.leave(actor::stop);
        });
    }

    @Override
    void close(Runnable then) {
        commits.end();
        pending.end(ClientException.giveUp("the source has ended", null));
        queries.close();
        consumption.close();
        interceptorCalls.execute(() -> {
            plugins.close();
            then.run();
        });
    }
}
