package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import barnabas.cluster.BrokerRoles;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.log.directory.DataDirectory;
import barnabas.log.directory.KnownPeers;
import barnabas.log.directory.KnownPeers.Address;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.replication.NoReplicationLinks;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MembershipBridgeTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final BrokerId THREE = new BrokerId(3);
    private final List<Event> happened = new CopyOnWriteArrayList<>();

    /** Records the calls. */
    private static final class Told extends NoReplicationLinks {
        final Map<BrokerId, InetSocketAddress> peers = new ConcurrentHashMap<>();
        final Set<BrokerId> suspected = ConcurrentHashMap.newKeySet();
        final Map<BrokerId, Long> fenced = new ConcurrentHashMap<>();

        @Override
        public void setPeerAddress(BrokerId broker, InetSocketAddress address) {
            peers.put(broker, address);
        }

        @Override
        public void forget(BrokerId broker) {
            peers.remove(broker);
        }

        @Override
        public void fence(BrokerId broker, long incarnation) {
            fenced.put(broker, incarnation);
        }

        @Override
        public void suspect(BrokerId broker) {
            suspected.add(broker);
        }
    }

    @TempDir
    Path dir;

    private static Config member(List<String> roles) {
        return ConfigFactory.parseMap(Map.of("akka.cluster.roles", roles))
                .withFallback(ConfigFactory.parseString("""
                        akka {
                          actor.provider = cluster, loglevel = ERROR, log-dead-letters = off
                          remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                          cluster {
                            jmx.enabled = off, gossip-interval = 100ms, leader-actions-interval = 100ms
                            periodic-tasks-initial-delay = 100ms
                          }
                        }
                        """))
                .withFallback(ConfigFactory.defaultReference())
                .resolve();
    }

    @Test
    void linksLearnTheAddressOfABrokerAndFenceItWhenItIsDown() {
        ActorTestKit here = ActorTestKit.create("test", member(BrokerRoles.of(ONE, 777, 11, 100)));
        ActorTestKit there = ActorTestKit.create("test", member(BrokerRoles.of(TWO, 888, 22, 100)));
        Told links = new Told();
        try (DataDirectory directory = DataDirectory.open(dir.resolve("data"), ONE, Optional.empty())) {
            KnownPeers kept = new KnownPeers(directory);
            kept.write(Map.of(THREE, new Address("three", 998, 999)));
            ActorRef<MembershipBridge.Command> bridge = here.spawn(
                    MembershipBridge.create(ONE, links, kept, () -> FeatureLevel.FENCES, Runnable::run, happened::add));
            await("the stored addresses")
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(links.peers)
                            .containsOnly(Map.entry(THREE, InetSocketAddress.createUnresolved("three", 999))));

            Cluster cluster = cluster(here.system());
            cluster.join(cluster.selfAddress());
            cluster(there.system()).join(cluster.selfAddress());
            await("the second member")
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(links.peers)
                            .containsOnlyKeys(TWO, THREE)
                            .containsEntry(TWO, InetSocketAddress.createUnresolved("127.0.0.1", 888)));
            await("its address is stored")
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(kept.read())
                            .containsEntry(TWO, new Address("127.0.0.1", port(there), 888))
                            .containsKey(THREE));
            assertThat(links.suspected).isEmpty();

            await("it is up")
                    .atMost(TIMEOUT)
                    .until(() -> cluster(there.system()).selfMember().status().equals(MemberStatus.up()));
            bridge.tell(new MembershipBridge.Registered(Set.of(ONE)));
            await("only the member is kept")
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(kept.read()).containsOnlyKeys(TWO));
            assertThat(links.peers).containsOnlyKeys(TWO);

            cluster.down(cluster(there.system()).selfAddress());
            await("the events of both changes")
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(happened)
                            .extracting(Event::kind)
                            .contains(EventKind.BROKER_JOINED, EventKind.BROKER_LEFT));
            assertThat(happened).allSatisfy(event -> assertThat(event.details()).containsEntry("of", "broker 2"));
            await("the broker is suspected")
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(links.suspected).containsExactly(TWO));
            await("the former member is forgotten")
                    .atMost(TIMEOUT)
                    .until(() -> kept.read().isEmpty());
            assertThat(links.peers).isEmpty();
            await("its process is fenced")
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(links.fenced).containsOnly(Map.entry(TWO, 22L)));
            assertThat(happened)
                    .filteredOn(event -> event.kind() == EventKind.BROKER_LEFT)
                    .singleElement()
                    .satisfies(event -> assertThat(event.details()).containsEntry("member", "down"));
        } finally {
            there.shutdownTestKit();
            here.shutdownTestKit();
        }
    }

    private static int port(ActorTestKit node) {
        return cluster(node.system()).selfAddress().getPort().orElseThrow();
    }

    private static Cluster cluster(ActorSystem<?> system) {
        return Cluster.get(system.classicSystem());
    }
}
