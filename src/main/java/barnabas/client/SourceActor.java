package barnabas.client;

import akka.Done;
import barnabas.client.PartitionFeed.Fetched;
import barnabas.client.SourceEnding.Wait;
import barnabas.client.consume.Consumption;
import barnabas.client.net.ClientActor;
import barnabas.client.net.ClientRuntime;
import barnabas.client.net.Failure;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The actor of a source: it takes part in the group, fetches and commits, whatever the application's stream does.
 *
 * <p>running --{@link #stop}--> stopped (emits nothing more, still commits); running, stopped --{@link #shutdown}, the
 * end of the stage or of the system, a failure--> ending --see {@link SourceEnding}--> leaving --the coordinator has
 * responded, or 2 s have passed--> ended.
 *
 * <p>The methods of the interfaces run in the actor. The others may be called in any thread.
 */
final class SourceActor implements ClientActor.Client, SourcePartitions.Owner, SourceCommits.Owner {
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(2);

    /** A stage such as {@code take} cancels the source before it passes on the last record. */
    private static final Duration WAIT_MIN = Duration.ofMillis(500);

    /** Together with {@link #LEAVE_TIMEOUT}, this fits into the 5 s of a phase of Akka's coordinated shutdown. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

    private final ClientActor actor;
    private final SourceSpec<?, ?> spec;
    private final ConsumerSettings<?, ?> settings;
    private final ConsumerPlugins<?, ?> plugins;
    private final Outlets outlets;
    private final PendingResults pending = new PendingResults();
    private final CallbackQueue interceptorCalls = CallbackQueue.inOrder();
    private final SourceEnding ending = new SourceEnding();
    private final SourceMetrics metrics;
    private final SourceCommits commits;
    private final SourceQueries queries;
    private final RebalanceCallbacks callbacks;
    private final SourcePartitions partitions;
    private final Consumption consumption;
    private final CompletableFuture<Done> stopped = new CompletableFuture<>();
    private final CompletableFuture<Done> ended = new CompletableFuture<>();

    @SuppressWarnings("NullAway") // the parts only keep `this` for later
    SourceActor(
            ClientRuntime runtime,
            SourceSpec<?, ?> spec,
            ConsumerSettings.Resolved resolved,
            ConsumerPlugins<?, ?> plugins,
            Outlets outlets) {
        this.actor = new ClientActor(runtime);
        this.spec = spec;
        this.settings = spec.settings();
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

    static ClientException terminatingError() {
        return ClientException.retry("the actor system is terminating");
    }

    void start() {
        actor.start(this);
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

    /** @param cleanly whether the stage has completed, or was cancelled without a failure */
    void stageEnded(boolean cleanly) {
        actor.execute(() -> {
            ending.stageEnded();
            if (!cleanly) {
                endAfterFailure(null);
            } else if (partitions.isStopped()) {
                restartQuietPeriod();
            } else {
                end(null, Wait.FOR_RECORDS, settings.stopTimeout());
            }
        });
    }

    /** The stage was stopped from outside, so the rest of its stream is probably gone too. */
    void onAbruptStop() {
        actor.execute(() -> endAfterFailure(null));
    }

    void fail(Throwable failure) {
        actor.execute(() -> onFailure(failure));
    }

    void stop() {
        actor.execute(() -> stopEmitting(null));
    }

    void shutdown(Wait wait) {
        actor.execute(() -> end(null, wait, settings.stopTimeout()));
    }

    CompletionStage<Map<MetricName, Metric>> metrics() {
        return queries.ask(() -> metrics.snapshot(partitions.all()));
    }

    /** Completes in the actor. */
    CompletionStage<Done> stopped() {
        return stopped;
    }

    CompletionStage<Done> ended() {
        return ended;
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
            ConnectionChecker.start(actor, consumption, settings.connectionCheckerSettings(), this::onFailure);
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

    /** The failed record is never committed, and a restarted stream waits for the partitions. */
    private void endAfterFailure(@Nullable Throwable failure) {
        Duration limit = Collections.min(List.of(settings.stopTimeout(), settings.revocationTimeout()));
        end(failure, Wait.FOR_COMMITTERS, limit);
    }

    /** The stages do not complete, because a stream must not report success when the system ends it. */
    @Override
    public CompletionStage<Done> drain() {
        partitions.stop();
        waitAtMost(Wait.FOR_COMMITTERS, DRAIN_TIMEOUT);
        return ended;
    }

    private void stopEmitting(@Nullable Throwable failure) {
        partitions.stop();
        partitions.endOutlets(failure);
        stopped.complete(Done.getInstance());
    }

    private void end(@Nullable Throwable failure, Wait wait, Duration limit) {
        stopEmitting(failure);
        waitAtMost(wait, limit);
    }

    private void waitAtMost(Wait wait, Duration limit) {
        ending.limitTo(wait);
        actor.after(Collections.max(List.of(limit, WAIT_MIN)), () -> {
            ending.limitTo(Wait.FOR_NOTHING);
            leaveIfDone();
        });
        restartQuietPeriod();
    }

    private void restartQuietPeriod() {
        if (ending.hasBegun()) {
            long sign = ending.recordActivity();
            actor.after(ending.quietMax(), () -> {
                ending.stayedQuietSince(sign);
                leaveIfDone();
            });
            leaveIfDone();
        }
    }

    private void leaveIfDone() {
        if (ending.hasBegun()
                && ending.tryLeave(
                        new SourceEnding.Stream(partitions.areSettled(), !commits.isIdle(), commits.hasCommitters()))) {
            callbacks.notifyStopped(
                    partitions.names(), settings.stopTimeout().plus(settings.commitTimeout()), this::leave);
        }
    }

    private void leave() {
        commits.refuseMore();
        actor.after(LEAVE_TIMEOUT, actor::stop);
        consumption.leave(actor::stop);
    }

    @Override
    public void onStopped(@Nullable Failure failure) {
        // Only the end of the system or a bug leave stages that have not been told to end.
        stopEmitting(failure == null ? terminatingError() : ClientException.of(failure));
        commits.end();
        pending.end(ClientException.giveUp("the source has ended", null));
        queries.close();
        consumption.close();
        interceptorCalls.execute(() -> {
            plugins.close();
            ended.complete(Done.getInstance());
        });
    }
}
