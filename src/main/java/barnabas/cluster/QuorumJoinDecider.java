package barnabas.cluster;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.discovery.ServiceDiscovery.ResolvedTarget;
import akka.management.cluster.bootstrap.ClusterBootstrapSettings;
import akka.management.cluster.bootstrap.JoinDecider;
import akka.management.cluster.bootstrap.JoinDecision;
import akka.management.cluster.bootstrap.JoinOtherSeedNodes;
import akka.management.cluster.bootstrap.JoinSelf$;
import akka.management.cluster.bootstrap.KeepProbing$;
import akka.management.cluster.bootstrap.SeedNodesInformation;
import akka.management.cluster.bootstrap.SeedNodesObservation;
import akka.pattern.Patterns;
import barnabas.cluster.BootstrapPromise.Ask;
import barnabas.cluster.BootstrapPromise.Reply;
import barnabas.cluster.BootstrapPromise.Request;
import barnabas.cluster.BootstrapPromise.Step;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/**
 * Connects Akka's Cluster Bootstrap with {@link BootstrapPromise}, which decides whether this broker begins a cluster
 * or joins one. Cluster Bootstrap asks the seeds over HTTP for their addresses and clusters, and calls {@link #decide}
 * with their answers until there is a decision. Akka creates this class by its name.
 */
public final class QuorumJoinDecider implements JoinDecider {
    /**
     * The brokers that answer at the contact points, published on the system's event stream whenever they change. They
     * can receive messages even before there is a cluster.
     */
    record Present(Set<Address> nodes) {}

    /** This broker must start again, in order to join another cluster. Published on the system's event stream. */
    public record Leaves(String reason) {}

    private static final Logger LOG = LoggerFactory.getLogger(QuorumJoinDecider.class);

    static final String BLOCKING_DISPATCHER = "barnabas.blocking-dispatcher";
    private static final Duration OTHER_CLUSTER_CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final int QUERY_TIMEOUT_MS = 2000;
    private static final int CONNECT_MAX_MS = 500;
    private static final int FORMER_MEMBERS_INTERVAL_MS = 2000;
    /** Brokers start faster than this. After this time, the log says what the broker waits for. */
    private static final long REPORT_AFTER_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long REPORT_EVERY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final ActorSystem system;
    private final Cluster cluster;
    private final Address self;
    private final int fallbackPort;
    private final StartStatus status;
    private final BootstrapPromise promise;
    private final SeedRequests requests;
    /** The seeds that are being asked why they do not answer. */
    private final Set<String> diagnosing = ConcurrentHashMap.newKeySet();

    private final long began = System.nanoTime();
    private long loggedNanos = began;
    private String loggedReason = "";
    private Set<Address> present = Set.of();
    private volatile boolean hasSeeds;

    /** Seeds that run have answered by then. */
    private long askFormerMembersAtMs = SeedStates.SILENT_MS;

    /** Called by Cluster Bootstrap. */
    public QuorumJoinDecider(ActorSystem system, ClusterBootstrapSettings settings) {
        this.system = system;
        this.cluster = Cluster.get(system);
        this.self = cluster.selfAddress();
        this.fallbackPort = settings.getContactPointFallbackPort();
        this.status = StartStatus.of(system);
        this.requests = new SeedRequests(system);
        int required = system.settings().config().getInt(DiscoveryWatch.SETTINGS + "required-contact-point-nr");
        this.promise = new BootstrapPromise(
                self.toString(),
                required,
                (low, high) -> ThreadLocalRandom.current().nextLong(low, high + 1));
        Adapter.toTyped(system)
                .systemActorOf(
                        BootstrapPromiseResponder.create(promise, this::members, this::nowMs),
                        BootstrapPromiseResponder.NAME,
                        Props.empty());
        new DiscoveryWatch(system, () -> !hasSeeds && !status.isServing(), this::reportWaiting).scheduleCheck();
    }

    /**
     * Cluster Bootstrap calls this again only after the result is there. It stops after any result other than to keep
     * probing.
     */
    @Override
    public Future<JoinDecision> decide(SeedNodesInformation information) {
        hasSeeds = true;
        publishPresent(information);
        Map<String, ResolvedTarget> seeds = new HashMap<>();
        information.getContactPoints().forEach(seed -> seeds.put(name(seed), seed));
        Map<String, SeedStates.@Nullable Answer> answers = new HashMap<>();
        seeds.keySet().forEach(seed -> answers.put(seed, null));
        information.getSeedNodesObservations().forEach(seen -> answers.put(name(seen.contactPoint()), toAnswer(seen)));
        Step step = promise.nextStep(answers, members(), nowMs());
        List<String> toProbe = promise.takeSeedsToProbe(nowMs());
        seeds.forEach((name, seed) -> {
            if (toProbe.contains(name)) {
                tryPort(name, seed);
            }
        });
        if (step instanceof BootstrapPromise.Wait && nowMs() >= askFormerMembersAtMs) {
            askFormerMembersAtMs = nowMs() + FORMER_MEMBERS_INTERVAL_MS;
            return FutureConverters.asScala(askFormerMembers().thenApply(join -> applyStep(join.orElse(step))));
        }
        return step instanceof Ask ask
                ? FutureConverters.asScala(ask(ask.request(), ask.nodes(), ask.waitMs())
                        .thenApply(replies -> applyStep(promise.onReplies(ask, replies, nowMs()))))
                : Future.successful(applyStep(step));
    }

    /** Rule F1: the seeds may have been removed from the cluster since this broker's configuration was written. */
    private CompletionStage<Optional<Step>> askFormerMembers() {
        Set<String> nodes = FormerMembers.of(system).nodes();
        return ask(BootstrapPromise.formerMemberQuery(self.toString()), nodes, CONNECT_MAX_MS)
                .thenApply(replies -> promise.onRepliesOfFormerMembers(replies.values()));
    }

    private JoinDecision applyStep(Step step) {
        if (step instanceof BootstrapPromise.Begin) {
            LOG.info("this broker begins a cluster");
            status.waitsFor(null);
            watchForOtherCluster();
            return JoinSelf$.MODULE$;
        }
        if (step instanceof BootstrapPromise.Join join) {
            LOG.info("this broker asks to join the cluster of {}", join.nodes());
            status.waitsFor("waits to join the cluster of " + BootstrapPromise.hostPorts(join.nodes()));
            status.markAskedToJoin();
            watchForOtherCluster();
            return new JoinOtherSeedNodes(
                    join.nodes().stream().map(AddressFromURIString::parse).collect(Collectors.toSet()));
        }
        if (step instanceof BootstrapPromise.Wait wait) {
            reportWaiting(wait.reason());
        }
        return KeepProbing$.MODULE$;
    }

    private CompletionStage<Map<String, Reply>> ask(Request request, Set<String> nodes, long waitMs) {
        Map<String, Reply> replies = new ConcurrentHashMap<>();
        List<CompletableFuture<?>> all = new ArrayList<>();
        for (String node : nodes) {
            all.add(Patterns.askWithReplyTo(
                            system.actorSelection(node + "/system/" + BootstrapPromiseResponder.NAME),
                            replyTo -> BootstrapPromiseResponder.Ask.of(request, Adapter.toTyped(replyTo)),
                            Duration.ofMillis(waitMs))
                    .handle((answer, late) -> answer instanceof BootstrapPromiseResponder.Answer reply
                            ? replies.put(node, reply.reply())
                            : null)
                    .toCompletableFuture());
        }
        return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).thenApply(done -> replies);
    }

    /**
     * Looks for another cluster of the same seeds, until this broker serves clients. By then it is in the right one,
     * because the controller is there.
     */
    private void watchForOtherCluster() {
        system.scheduler()
                .scheduleOnce(
                        OTHER_CLUSTER_CHECK_INTERVAL,
                        () -> {
                            if (!status.isServing()) {
                                askNodesOutside();
                            }
                        },
                        system.dispatcher());
    }

    private void askNodesOutside() {
        Set<String> cluster = members();
        Set<String> outside = cluster.isEmpty() ? Set.of() : promise.nodesOutside(cluster);
        if (!cluster.isEmpty()) {
            promise.seedsOutside(cluster).forEach(this::identify);
        }
        ask(BootstrapPromise.membershipQuery(self.toString()), outside, QUERY_TIMEOUT_MS)
                .thenAccept(replies -> {
                    promise.reasonToLeave(replies.values(), members())
                            .ifPresentOrElse(
                                    reason -> system.eventStream().publish(new Leaves(reason)),
                                    this::watchForOtherCluster);
                });
    }

    /** Asks a seed for its broker's address. Cluster Bootstrap does this only as long as there is no cluster. */
    private void identify(String seed) {
        requests.nodeAt(seed).thenAccept(node -> node.ifPresent(promise::addNode));
    }

    /** Distinguishes a process that has ended from a slow one: if it has ended, its port refuses connections. */
    private void tryPort(String name, ResolvedTarget seed) {
        system.dispatchers().lookup(BLOCKING_DISPATCHER).execute(() -> {
            try (Socket socket = new Socket()) {
                socket.connect(
                        seed.getAddress()
                                .map(address -> new InetSocketAddress(address, port(seed)))
                                .orElseGet(() -> new InetSocketAddress(seed.host(), port(seed))),
                        CONNECT_MAX_MS);
                diagnose(name);
            } catch (UnknownHostException unknown) {
                promise.onSeedFailed(name, "is an unknown host name");
            } catch (ConnectException refused) {
                promise.onSeedRefused(name);
            } catch (IOException silent) {
                LOG.debug("seed={} does not answer: {}", name, silent.toString());
            }
        });
    }

    /** In the first seconds, seeds are just busy with their own start. */
    private void diagnose(String seed) {
        if (nowMs() >= SeedStates.SILENT_MS && diagnosing.add(seed)) {
            requests.failureReason(seed).thenAccept(failureReason -> {
                failureReason.ifPresent(reason -> promise.onSeedFailed(seed, reason));
                diagnosing.remove(seed);
            });
        }
    }

    private void publishPresent(SeedNodesInformation information) {
        Set<Address> now = information.getSeedNodesObservations().stream()
                .map(SeedNodesObservation::sourceAddress)
                .filter(node -> !node.equals(self))
                .collect(Collectors.toSet());
        if (!now.equals(present)) {
            present = now;
            system.eventStream().publish(new Present(now));
        }
    }

    private static SeedStates.Answer toAnswer(SeedNodesObservation seen) {
        return new SeedStates.Answer(
                seen.sourceAddress().toString(),
                seen.getSeedNodes().stream().map(Address::toString).collect(Collectors.toSet()),
                seen.observedAt());
    }

    private String name(ResolvedTarget seed) {
        return Utils.formatAddress(seed.host(), port(seed));
    }

    private int port(ResolvedTarget seed) {
        return seed.getPort().map(port -> (Integer) port).orElse(fallbackPort);
    }

    /** The members of this broker's cluster that it can reach, including itself. Empty while it is in none. */
    private Set<String> members() {
        CurrentClusterState state = cluster.state();
        Set<String> members = new HashSet<>();
        for (Member member : state.getMembers()) {
            if (!state.getUnreachable().contains(member) && !member.status().equals(MemberStatus.removed())) {
                members.add(member.address().toString());
            }
        }
        return members;
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    }

    /** Logs a new reason soon, and the same one rarely. */
    private synchronized void reportWaiting(String reason) {
        status.waitsFor(reason);
        if (System.nanoTime() - loggedNanos > (reason.equals(loggedReason) ? REPORT_EVERY_NANOS : REPORT_AFTER_NANOS)) {
            loggedNanos = System.nanoTime();
            loggedReason = reason;
            LOG.info("this broker {}", reason);
        }
    }
}
