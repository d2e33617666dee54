package barnabas.cluster;

import akka.actor.ActorSystem;
import akka.discovery.Discovery;
import akka.discovery.ServiceDiscovery.Resolved;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Says why a broker knows no seeds. As long as its discovery fails, such as that by the Kubernetes API, Cluster
 * Bootstrap does not call {@link QuorumJoinDecider#decide}, and keeps the reason to itself.
 *
 * @param waits whether the broker still has no seeds
 * @param report gets what the broker waits for
 */
record DiscoveryWatch(ActorSystem system, BooleanSupplier waits, Consumer<String> report) {
    static final String SETTINGS = "akka.management.cluster.bootstrap.contact-point-discovery.";

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration ANSWER_MAX = Duration.ofSeconds(4);

    void scheduleCheck() {
        system.scheduler().scheduleOnce(CHECK_INTERVAL, this::check, system.dispatcher());
    }

    private void check() {
        if (!waits.getAsBoolean()) {
            return;
        }
        String method = system.settings().config().getString(SETTINGS + "discovery-method");
        CompletableFuture.completedFuture(method)
                .thenComposeAsync(this::lookUp, system.dispatchers().lookup(QuorumJoinDecider.BLOCKING_DISPATCHER))
                .orTimeout(ANSWER_MAX.toMillis(), TimeUnit.MILLISECONDS)
                .handle(DiscoveryWatch::describeOutcome)
                .thenAccept(outcome -> {
                    if (waits.getAsBoolean()) {
                        report.accept("waits for its seeds from the discovery " + method + ", which " + outcome);
                        scheduleCheck();
                    }
                });
    }

    /** Loading a discovery can read files. */
    private CompletionStage<Resolved> lookUp(String method) {
        return Discovery.get(system).loadServiceDiscovery(method).lookup(system.name(), ANSWER_MAX);
    }

    private static String describeOutcome(@Nullable Resolved found, Throwable failure) {
        if (found != null) {
            return "has found " + found.getAddresses().size();
        }
        return failure.getCause() == null ? "does not answer" : "fails: " + failure.getCause();
    }
}
