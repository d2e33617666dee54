package barnabas.broker;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.AskPattern;
import barnabas.model.BrokerId;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks an actor that every broker has directly under its guardian. This is how the management port asks other brokers,
 * and its own. Thread-safe.
 *
 * @param <C> the requests that the actor accepts
 * @param name the actor's name. Brokers of other releases use it too, so it never changes
 * @param level the feature level from which on brokers have the actor. Brokers of older versions are not asked
 * @param timeout how long an answer may take
 */
public record BrokerService<C extends BrokerService.Message>(
        ClusterView cluster, String name, int level, Duration timeout) {

    /** A request or an answer. {@code application.conf} binds this type to CBOR. */
    public interface Message {}

    /**
     * An answer that is sent as JSON, which Akka compresses. If it can exceed 256 KiB, the actor also needs an entry in
     * {@code large-message-destinations}.
     */
    public interface CompressedMessage extends Message {}

    /** The same service with another timeout. */
    public BrokerService<C> withTimeout(Duration other) {
        return new BrokerService<>(cluster, name, level, other);
    }

    /** Whether the broker is a member of the Akka cluster, and its version has the actor. */
    public boolean isAvailableOn(BrokerId broker) {
        return responder(broker) != null;
    }

    private @Nullable ActorRef<C> responder(BrokerId broker) {
        boolean older = cluster.features().highestLevel(broker).orElse(level) < level;
        ActorRef<?> actor = older ? null : cluster.actors().apply(broker, name);
        return actor == null ? null : actor.unsafeUpcast();
    }

    /**
     * Asks one broker. Fails at once if the service is not available there, and after the timeout if there is no answer.
     *
     * @param request creates the request from the address for its answer
     */
    public <A extends Message> CompletableFuture<A> ask(BrokerId broker, Function<ActorRef<A>, C> request) {
        ActorRef<C> responder = responder(broker);
        return responder == null
                ? CompletableFuture.failedFuture(new IllegalStateException(
                        "broker=" + broker + " is not a member of the cluster, or has an older version"))
                : AskPattern.<C, A>ask(responder, request::apply, timeout, cluster.scheduler())
                        .toCompletableFuture();
    }

    /** Sends the same request to several brokers at once, as {@link #askEach} does. */
    public <A extends Message> CompletionStage<Answers<A>> askAll(
            Collection<BrokerId> brokers, Function<ActorRef<A>, C> request) {
        return askEach(brokers, broker -> ask(broker, request));
    }

    /**
     * Asks several brokers at once, each in its own way. Never fails. A broker that is offline counts as silent without
     * being asked: people look at the cluster right after a broker has died, and must not wait for its timeout.
     */
    public <A> CompletionStage<Answers<A>> askEach(
            Collection<BrokerId> brokers, Function<BrokerId, CompletionStage<A>> ask) {
        return Answers.of(brokers, broker -> cluster.leaders().isAlive(broker) ? ask.apply(broker) : null);
    }
}
