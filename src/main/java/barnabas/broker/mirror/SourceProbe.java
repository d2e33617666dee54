package barnabas.broker.mirror;

import akka.Done;
import barnabas.client.consume.Fetcher;
import barnabas.client.net.Brokers;
import barnabas.client.net.Call;
import barnabas.client.net.ClientActor;
import barnabas.client.net.ClientRuntime;
import barnabas.client.net.ConnectionOptions;
import barnabas.client.net.Failure;
import barnabas.client.net.RequestFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Connects to a source as a copier would, and finds out whether it fetches by topic id (rule Y22). */
final class SourceProbe implements ClientActor.Client, Brokers.Listener, Call.Reply {
    private final ClientActor actor;
    private final Brokers brokers;
    private final CompletableFuture<Optional<String>> fault = new CompletableFuture<>();

    private SourceProbe(ClientActor actor, ConnectionOptions connection) {
        this.actor = actor;
        this.brokers = new Brokers(actor, actor.links(connection), connection, this);
    }

    /** Completes with the reason why nothing can be copied from this source, if there is one. Never fails. */
    static CompletionStage<Optional<String>> run(ClientRuntime runtime, ConnectionOptions connection) {
        SourceProbe probe = new SourceProbe(new ClientActor(runtime), connection);
        probe.actor.start(probe);
        return probe.fault;
    }

    @Override
    public void onStarted() {
        Duration limit = SourceFiles.CONNECT_TIMEOUT;
        actor.after(
                limit, () -> end("it does not answer within " + limit.toSeconds() + " s: " + brokers.lastFailure()));
        brokers.refresh();
        brokers.sendToAny(Call.of(
                ApiKeys.FETCH, Fetcher.TOPIC_IDS_SINCE, version -> new FetchRequestData(), limit.toMillis(), this));
    }

    @Override
    public void on(ApiMessage response, short version) {
        end(
                version < Fetcher.TOPIC_IDS_SINCE
                        ? "it is too old: a mirror fetches by topic id, which Apache Kafka can since 3.1"
                        : null);
    }

    @Override
    public void onFailure(RequestFailure failure) {
        end("a fetch from a broker that it advertises has failed: " + failure.getMessage());
    }

    @Override
    public void onMetadata() {
        // The fetch is sent now.
    }

    @Override
    public void onBroken(Failure failure) {
        end(failure.message());
    }

    private void end(@Nullable String reason) {
        if (fault.complete(Optional.ofNullable(reason))) {
            actor.execute(actor::stop);
        }
    }

    @Override
    public CompletionStage<Done> drain() {
        return CompletableFuture.completedFuture(Done.getInstance());
    }

    @Override
    public void onStopped(@Nullable Failure failure) {
        end(failure == null ? null : failure.message());
        brokers.close();
    }
}
