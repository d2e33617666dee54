package barnabas.gateway;

import akka.actor.ActorSystem;
import barnabas.events.Events;
import barnabas.metrics.Meters;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** An actor system without a cluster, for a gateway and the actors behind it. */
public final class GatewaySystem implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 10;
    private static final String SETTINGS = """
            akka.loglevel = WARNING
            akka.loggers = ["akka.event.slf4j.Slf4jLogger"]
            akka.logging-filter = "akka.event.slf4j.Slf4jLoggingFilter"
            akka.io.tcp.worker-dispatcher = pool
            akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
            pool { type = Dispatcher, executor = "barnabas.sockets.WorkerPoolConfigurator", throughput = 16
              thread-pool-executor.fixed-pool-size = 2 }
            """;

    private final ActorSystem system = ActorSystem.create(
            "gateway-test", ConfigFactory.parseString(SETTINGS).withFallback(ConfigFactory.load()));

    private final Losses losses = new Losses(System::nanoTime);

    Losses losses() {
        return losses;
    }

    public ActorSystem system() {
        return system;
    }

    /** Starts a gateway on a free port of 127.0.0.1, which allows everything. */
    public Gateway listen(
            Limits limits, Meters meters, Events events, IntSupplier featureLevel, List<ApiHandler<?, ?>> handlers) {
        return Gateway.start(
                        system,
                        new GatewayConfig("127.0.0.1", 0, ListenerSecurity.OPEN, "pool", limits, true),
                        meters,
                        events,
                        () -> Features.of(featureLevel.getAsInt()),
                        losses,
                        handlers,
                        List.of())
                .toCompletableFuture()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated()
                .toCompletableFuture()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
