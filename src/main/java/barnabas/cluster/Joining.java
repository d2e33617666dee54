package barnabas.cluster;

import akka.Done;
import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.http.javadsl.HttpsConnectionContext;
import barnabas.log.directory.KnownPeers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets this broker join the Akka cluster: with Cluster Bootstrap if other seeds are configured, otherwise without it
 * (rule F1).
 */
public final class Joining {
    private Joining() {}

    /**
     * Begins to join, and does not wait for the result. A broker that has no other seeds joins itself, and does not
     * even load the classes that find others. But if other brokers have joined it before (rule M2), it asks them first.
     * Then it joins itself only if none of them is in a cluster, or none answers within
     * {@code akka.cluster.seed-node-timeout}. Blocks to read a small file.
     *
     * @param alone whether this broker has no other seeds
     * @param tls see {@link Bootstrap#begin}. Only called if there are other seeds
     * @param management binds the port where other brokers ask for the cluster, and answers them
     * @return fails if this port is not available
     */
    public static CompletionStage<?> begin(
            ActorSystem<?> system,
            boolean alone,
            KnownPeers known,
            Supplier<@Nullable HttpsConnectionContext> tls,
            Supplier<CompletionStage<Done>> management) {
        Cluster cluster = Cluster.get(system.classicSystem());
        List<Address> peers = peers(known, cluster.selfAddress());
        if (!alone) {
            FormerMembers.of(system.classicSystem())
                    .set(peers.stream().map(Address::toString).collect(Collectors.toSet()));
            return management.get().thenAccept(answers -> Bootstrap.begin(system, tls.get()));
        }
        if (!peers.isEmpty()) {
            // This broker comes first, because Akka lets only the first one join itself.
            List<Address> seeds = Stream.concat(Stream.of(cluster.selfAddress()), peers.stream())
                    .toList();
            return management.get().thenAccept(answers -> cluster.joinSeedNodes(seeds));
        }
        cluster.join(cluster.selfAddress());
        return CompletableFuture.completedFuture(Done.getInstance());
    }

    private static List<Address> peers(KnownPeers known, Address self) {
        return known.read().values().stream()
                .map(place -> new Address(self.protocol(), self.system(), place.host(), place.clusterPort()))
                .filter(place -> !place.equals(self))
                .toList();
    }
}
