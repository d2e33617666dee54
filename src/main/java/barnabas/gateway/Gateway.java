package barnabas.gateway;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import barnabas.events.Events;
import barnabas.metrics.Meters;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;
import org.slf4j.LoggerFactory;

/**
 * One bound Kafka listener, as the server sees it: its address, its limits on connections, and its shutdown.
 * Thread-safe.
 */
public final class Gateway {
    /** All clients that have not authenticated may hold this much together, or this part of the memory for requests. */
    private static final long UNAUTHENTICATED_BYTES_MAX = 64 << 20;

    private static final int UNAUTHENTICATED_SHARE = 4;

    private static final AtomicInteger LISTENERS = new AtomicInteger();

    private final ActorSystem system;
    private final GatewayConfig config;
    private final ListenerContext shared;
    private final ActorRef listener;
    private final InetSocketAddress address;
    private final CompletableFuture<Void> drained;

    private Gateway(
            ActorSystem system,
            GatewayConfig config,
            ListenerContext shared,
            ActorRef listener,
            InetSocketAddress address,
            CompletableFuture<Void> drained) {
        this.system = system;
        this.config = config;
        this.shared = shared;
        this.listener = listener;
        this.address = address;
        this.drained = drained;
    }

    /**
     * Binds the port and serves ApiVersions and the APIs of {@code handlers}. The stage fails with a
     * {@link java.net.BindException} if the port cannot be bound. Throws {@link IllegalArgumentException} for two
     * handlers of one API.
     *
     * @param features the current features, which ApiVersions reports
     * @param losses those of silent brokers, of which clients are told
     * @param guards one for each API. Without a guard, only clients that may do everything may use an API
     */
    public static CompletionStage<Gateway> start(
            ActorSystem system,
            GatewayConfig config,
            Meters meters,
            Events events,
            Supplier<Features> features,
            Losses losses,
            Collection<? extends ApiHandler<?, ?>> handlers,
            Collection<? extends Guard<?, ?>> guards) {
        List<ApiKeys> apis =
                new ArrayList<>(List.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE));
        handlers.forEach(handler -> apis.add(handler.api()));
        ServedApis served = ServedApis.of(apis, features);
        List<ApiHandler<?, ?>> all = new ArrayList<>(handlers);
        all.add(new ApiVersionsHandler(served, features));
        all.add(new SaslHandshakeHandler());
        all.add(new SaslAuthenticateHandler(events));
        long half = config.limits().inflightBytes() / 2;
        ListenerContext shared = new ListenerContext(
                config.listener(),
                config.security(),
                new RequestParser(all, served),
                guards.stream().collect(Collectors.toUnmodifiableMap(Guard::api, guard -> guard)),
                config.limits(),
                new ByteBudget(half),
                new ByteBudget(half),
                new ByteBudget(Math.min(UNAUTHENTICATED_BYTES_MAX, half / UNAUTHENTICATED_SHARE)),
                ListenerContext.unauthenticatedOf(config.listener()),
                () -> new LossSignals(losses, config.rebootstrapsProducers()),
                meters,
                new RateLimitedLog(LoggerFactory.getLogger(Gateway.class), events));
        return bind(system, config, shared);
    }

    /**
     * Binds a further listener with the same handlers and memory, and with its own limit on connections. Its clients
     * get the addresses that the brokers have registered for the listener {@code name}. Fails as {@link #start} does.
     */
    public CompletionStage<Gateway> bindAdditional(String name, String host, int port, ListenerSecurity security) {
        return bind(
                system,
                new GatewayConfig(
                        name,
                        host,
                        port,
                        security,
                        config.dispatcher(),
                        config.limits(),
                        config.rebootstrapsProducers()),
                shared.withListener(name, security));
    }

    private static CompletionStage<Gateway> bind(ActorSystem system, GatewayConfig config, ListenerContext shared) {
        CompletableFuture<InetSocketAddress> bound = new CompletableFuture<>();
        CompletableFuture<Void> drained = new CompletableFuture<>();
        // A system actor, because the user guardian of a typed system accepts no children from outside.
        ActorRef listener = ((ExtendedActorSystem) system)
                .systemActorOf(
                        Props.create(Listener.class, () -> new Listener(config, shared, bound, drained))
                                .withDispatcher(config.dispatcher()),
                        "kafka-listener-" + LISTENERS.incrementAndGet());
        return bound.thenApply(address -> new Gateway(system, config, shared, listener, address, drained));
    }

    /**
     * Changes the limits for new connections. Open connections stay, even if there are more of them.
     *
     * @param overrides the addresses that have another limit than {@code perIp}
     */
    public void limitConnections(int most, int perIp, Map<InetAddress, Integer> overrides) {
        listener.tell(new Listener.LimitConnections(most, perIp, Map.copyOf(overrides)), ActorRef.noSender());
    }

    /** The bound address, with the actual port. */
    public InetSocketAddress address() {
        return address;
    }

    /**
     * Stops accepting and reading. The stage completes when every received request is answered and every connection
     * closed. Long polls can take their time, so the caller sets a limit.
     */
    public CompletionStage<Void> drain() {
        listener.tell(Listener.Drain.DRAIN, ActorRef.noSender());
        return drained.minimalCompletionStage();
    }
}
