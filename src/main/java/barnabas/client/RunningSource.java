package barnabas.client;

import akka.Done;
import barnabas.client.SourceEnding.Wait;
import barnabas.client.net.ClientActor;
import barnabas.client.net.ClientRuntime;
import barnabas.client.net.Failure;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.jspecify.annotations.Nullable;

/**
 * What the actors of all sources share: how they end.
 *
 * <p>running --{@link #stop}--> stopped (emits nothing more, still commits); running, stopped --{@link #shutdown}, the
 * end of the stage or of the system, a failure--> ending --see {@link SourceEnding}--> leaving --the coordinator has
 * responded, or 2 s have passed--> ended.
 *
 * <p>The methods from {@link #start} to {@link #metrics} may be called in any thread. The others run in the actor.
 */
abstract class RunningSource implements ClientActor.Client {
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(2);

    /** A stage such as {@code take} cancels the source before it passes on the last record. */
    private static final Duration WAIT_MIN = Duration.ofMillis(500);

    /** Together with {@link #LEAVE_TIMEOUT}, this fits into the 5 s of a phase of Akka's coordinated shutdown. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

    final ClientActor actor;
    final ConsumerSettings<?, ?> settings;
    final SourceEnding ending = new SourceEnding();
    private final CompletableFuture<Done> stopped = new CompletableFuture<>();
    private final CompletableFuture<Done> ended = new CompletableFuture<>();

    RunningSource(ClientRuntime runtime, ConsumerSettings<?, ?> settings) {
        this.actor = new ClientActor(runtime);
        this.settings = settings;
    }

    static ClientException terminatingError() {
        return ClientException.retry("the actor system is terminating");
    }

    final void start() {
        actor.start(this);
    }

    /** @param cleanly whether the stage has completed, or was cancelled without a failure */
    final void stageEnded(boolean cleanly) {
        actor.execute(() -> {
            ending.stageEnded();
            if (!cleanly) {
                endAfterFailure(null);
            } else if (isStopped()) {
                restartQuietPeriod();
            } else {
                end(null, Wait.FOR_RECORDS, settings.stopTimeout());
            }
        });
    }

    /** The stage was stopped from outside, so the rest of its stream is probably gone too. */
    final void onAbruptStop() {
        actor.execute(() -> endAfterFailure(null));
    }

    final void fail(Throwable failure) {
        actor.execute(() -> endAfterFailure(failure));
    }

    final void stop() {
        actor.execute(() -> stopEmitting(null));
    }

    final void shutdown(Wait wait) {
        actor.execute(() -> end(null, wait, settings.stopTimeout()));
    }

    /** Completes in the actor. */
    final CompletionStage<Done> stopped() {
        return stopped;
    }

    final CompletionStage<Done> ended() {
        return ended;
    }

    abstract CompletionStage<Map<MetricName, Metric>> metrics();

    abstract boolean isStopped();

    /** The source fetches and emits nothing more. Idempotent. */
    abstract void stopReading();

    /** The stages complete, or fail if there is a failure. */
    abstract void endStages(@Nullable Throwable failure);

    abstract SourceEnding.Stream stream();

    /** Leaves the group, and then stops the actor. Called once. */
    abstract void leave();

    /** The actor has stopped. {@code then} must run outside of it, when the plugins are closed. */
    abstract void close(Runnable then);

    /** The failed record is never committed, and a restarted stream waits for the partitions. */
    final void endAfterFailure(@Nullable Throwable failure) {
        Duration limit = Collections.min(List.of(settings.stopTimeout(), settings.revocationTimeout()));
        end(failure, Wait.FOR_COMMITTERS, limit);
    }

    /** The stages do not complete, because a stream must not report success when the system ends it. */
    @Override
    public final CompletionStage<Done> drain() {
        stopReading();
        waitAtMost(Wait.FOR_COMMITTERS, DRAIN_TIMEOUT);
        return ended;
    }

    private void stopEmitting(@Nullable Throwable failure) {
        stopReading();
        endStages(failure);
        stopped.complete(Done.getInstance());
    }

    final void end(@Nullable Throwable failure, Wait wait, Duration limit) {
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

    final void restartQuietPeriod() {
        if (ending.hasBegun()) {
            long sign = ending.recordActivity();
            actor.after(ending.quietMax(), () -> {
                ending.stayedQuietSince(sign);
                leaveIfDone();
            });
            leaveIfDone();
        }
    }

    final void leaveIfDone() {
        if (ending.hasBegun() && ending.tryLeave(stream())) {
            leave();
        }
    }

    /** The actor stops even if the brokers do not respond to its leaving. */
    final void stopSoon() {
        actor.after(LEAVE_TIMEOUT, actor::stop);
    }

    @Override
    public final void onStopped(@Nullable Failure failure) {
        // Only the end of the system or a bug leave stages that have not been told to end.
        stopEmitting(failure == null ? terminatingError() : ClientException.of(failure));
        close(() -> ended.complete(Done.getInstance()));
    }
}
