package barnabas.cluster;

import akka.actor.ActorSelection;
import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import barnabas.broker.Shards;
import barnabas.log.directory.DataDirectory;
import barnabas.log.directory.DirectoryMeta;
import barnabas.log.directory.DirectoryMeta.Voter;
import barnabas.log.directory.KnownPeers;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Finds out to which cluster this broker belongs, and records that in the data directory. If the broker does not belong
 * to the cluster that it has joined, its start fails. All brokers introduce themselves to each other for this, and
 * {@link ClusterFormation} evaluates the introductions.
 *
 * <p>new --the cluster is recorded on disk--> formed --all others have introduced themselves, or the time is over-->
 * verified. Before it is verified, a broker that does not belong to this cluster is refused, once.
 */
public final class ClusterFormationActor {
    public sealed interface Command {}

    /**
     * Messages between brokers, sent by Akka's remoting as CBOR. {@code application.conf} contains the name of this
     * interface.
     */
    sealed interface Remote extends Command {}

    /**
     * {@link ClusterFormation.Introduced} as a message.
     *
     * @param from the address of the sender
     * @param asks whether the sender wants an introduction in return, see {@link PeerHandshakes}
     * @param featureLevel the level of the sender's data; 0 from the first release, which does not send it
     */
    record Introduction(
            String from,
            boolean asks,
            int broker,
            String directory,
            List<Integer> configured,
            @Nullable String clusterId,
            List<Founder> founders,
            int featureLevel)
            implements Remote {}

    /** {@link Voter} as a part of the message. */
    record Founder(int broker, String directory) {}

    private record Tick() implements Command {}

    private record Present(Set<String> nodes) implements Command {}

    private record Recorded(@Nullable Throwable failure) implements Command {}

    /**
     * What the configuration says about the cluster.
     *
     * @param voters the brokers that are named as voters of the metadata log
     * @param founder whether this broker takes part in creating that log
     * @param alone whether this broker has no other seeds
     */
    public record Settings(List<BrokerId> voters, boolean founder, boolean alone) {}

    /** Called in the actor's thread. */
    public interface Listener {
        /** The cluster is recorded on disk, now or since an earlier start. */
        void formed();

        /** This broker belongs to the cluster and may serve clients, as far as the present members know. */
        void verified();

        /** This broker does not belong here. The message says why. */
        void refused(String reason);
    }

    public static final String NAME = "forming";

    private static final Duration TICK = Duration.ofMillis(200);
    private static final Duration INTRODUCTION_TTL = Duration.ofSeconds(3);
    /** Brokers start faster than this. After this time, the log says what the broker waits for. */
    private static final Duration REPORT_AFTER = Duration.ofSeconds(5);

    private static final Duration REPORT_EVERY = Duration.ofSeconds(30);

    /** A dead member must not keep this broker from serving for longer. */
    private static final Duration VERIFY_MAX = Duration.ofSeconds(5);

    /** The states of a member between its admission and its departure. */
    public static final Set<MemberStatus> ADMITTED_STATUSES =
            Set.of(MemberStatus.joining(), MemberStatus.weaklyUp(), MemberStatus.up());

    /** Longer than it takes to notice that a process is gone which this broker replaces. */
    private static final Duration DUPLICATE_ID_GRACE = Duration.ofSeconds(6);

    private final ActorContext<Command> context;
    private final Cluster cluster;
    private final StartStatus status;
    private final Settings settings;
    private final DataDirectory directory;
    private final Executor blocking;
    private final Listener listener;
    private final ClusterFormation formation;
    private final PeerHandshakes handshakes;
    /**
     * The brokers that answer at the contact points. They introduce themselves even before it is decided which broker
     * begins the cluster.
     */
    private Set<String> present = Set.of();

    private final long began = System.nanoTime();
    private long reportAt = began + REPORT_AFTER.toNanos();
    private @Nullable Long admittedNanos;
    private @Nullable Long duplicateSince;
    private boolean recording;
    private boolean verified;

    private ClusterFormationActor(
            ActorContext<Command> context,
            Settings settings,
            DataDirectory directory,
            Executor blocking,
            Listener listener) {
        this.context = context;
        this.cluster = Cluster.get(Adapter.toClassic(context.getSystem()));
        this.status = StartStatus.of(Adapter.toClassic(context.getSystem()));
        this.settings = settings;
        this.directory = directory;
        this.blocking = blocking;
        this.listener = listener;
        this.handshakes = new PeerHandshakes(directory.meta().isFormed());
        this.formation = new ClusterFormation(
                directory.meta().self(), settings.voters(), settings.founder(), INTRODUCTION_TTL.toMillis());
    }

    public static Behavior<Command> create(
            Settings settings, DataDirectory directory, Executor blocking, Listener listener) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(ClusterFormationActor.class);
            return new ClusterFormationActor(context, settings, directory, blocking, listener).start(timers);
        }));
    }

    private Behavior<Command> start(TimerScheduler<Command> timers) {
        if (directory.meta().isFormed()) {
            logIfVotersDiffer();
            listener.formed();
        }
        if (settings.alone() && new KnownPeers(directory).read().isEmpty()) {
            markVerified();
        }
        timers.startTimerWithFixedDelay(new Tick(), TICK);
        ActorRef<QuorumJoinDecider.Present> seen =
                context.messageAdapter(QuorumJoinDecider.Present.class, now -> new Present(nodes(now)));
        Adapter.toClassic(context.getSystem())
                .eventStream()
                .subscribe(Adapter.toClassic(seen), QuorumJoinDecider.Present.class);
        return Behaviors.receive(Command.class)
                .onMessage(Introduction.class, this::onIntroduction)
                .onMessage(Tick.class, tick -> onTick())
                .onMessage(Present.class, this::onPresent)
                .onMessage(Recorded.class, this::onRecorded)
                .build();
    }

    /** Rule M2: once there is a cluster, its data names the voters. */
    private void logIfVotersDiffer() {
        List<BrokerId> recorded =
                directory.meta().founders().stream().map(Voter::broker).toList();
        if (!recorded.equals(settings.voters())) {
            context.getLog()
                    .info(
                            "barnabas.cluster.voters={} has no effect: the cluster was created with voters={}, and its"
                                    + " metadata contains the current ones",
                            settings.voters(),
                            recorded);
        }
    }

    private Behavior<Command> onTick() {
        CurrentClusterState state = cluster.state();
        Set<Member> others = otherBrokers(state);
        Set<String> known = knownNodes(others);
        handshakes.retainOnly(known);
        known.stream().filter(handshakes::needsReplyFrom).forEach(this::introduceTo);
        if (!directory.meta().isFormed()) {
            form();
        }
        if (!verified && trackAdmission() != null) {
            checkMembership(state, others);
        }
        return Behaviors.same();
    }

    private Behavior<Command> onPresent(Present now) {
        now.nodes().stream().filter(node -> !present.contains(node)).forEach(this::introduceTo);
        present = now.nodes();
        return Behaviors.same();
    }

    private Set<String> knownNodes(Set<Member> others) {
        Set<String> known = new HashSet<>(present);
        others.forEach(member -> known.add(node(member)));
        return known;
    }

    private static Set<String> nodes(QuorumJoinDecider.Present present) {
        return present.nodes().stream().map(Address::toString).collect(Collectors.toSet());
    }

    private static Set<Member> otherBrokers(CurrentClusterState state, Cluster cluster) {
        Set<Member> others = new HashSet<>();
        for (Member member : state.getMembers()) {
            if (!member.uniqueAddress().equals(cluster.selfUniqueAddress())
                    && BrokerRoles.broker(member).isPresent()) {
                others.add(member);
            }
        }
        return others;
    }

    private Set<Member> otherBrokers(CurrentClusterState state) {
        return otherBrokers(state, cluster);
    }

    private static String node(Member member) {
        return member.address().toString();
    }

    private void introduceTo(String address) {
        DirectoryMeta meta = directory.meta();
        ActorSelection theirs = Adapter.toClassic(context).actorSelection(address + "/user/" + NAME);
        theirs.tell(
                new Introduction(
                        cluster.selfAddress().toString(),
                        handshakes.needsReplyFrom(address),
                        meta.brokerId().value(),
                        meta.directoryId().toString(),
                        settings.voters().stream().map(BrokerId::value).toList(),
                        meta.clusterId().orElse(null),
                        meta.voters().stream()
                                .map(voter -> new Founder(
                                        voter.broker().value(),
                                        voter.directory().toString()))
                                .toList(),
                        meta.formatVersion()),
                akka.actor.ActorRef.noSender());
    }

    private Behavior<Command> onIntroduction(Introduction introduction) {
        Optional<String> unsupported = FeatureLevel.whyUnsupported(introduction.featureLevel());
        if (!verified && unsupported.isPresent()) {
            listener.refused("this broker cannot join the cluster of broker " + introduction.broker() + ": "
                    + unsupported.get());
            return Behaviors.ignore();
        }
        formation.onIntroduction(
                introduction.from(),
                new ClusterFormation.Introduced(
                        new Voter(new BrokerId(introduction.broker()), Uuid.fromString(introduction.directory())),
                        introduction.configured().stream().map(BrokerId::new).toList(),
                        introduction.clusterId(),
                        introduction.founders().stream()
                                .map(founder ->
                                        new Voter(new BrokerId(founder.broker()), Uuid.fromString(founder.directory())))
                                .toList()),
                nowMs());
        if (handshakes.onIntroduction(introduction.from(), introduction.asks())) {
            introduceTo(introduction.from());
        }
        if (!directory.meta().isFormed()) {
            form();
        }
        return Behaviors.same();
    }

    private void form() {
        ClusterFormation.Step step = formation.nextStep(nowMs());
        if (recording) {
            return;
        }
        if (step instanceof ClusterFormation.Found found) {
            storeClusterId(Uuid.randomUuid().toString(), found.founders());
        } else if (step instanceof ClusterFormation.Adopt adopt) {
            if (adopt.founders().contains(directory.meta().self()) || isIdFree()) {
                storeClusterId(adopt.clusterId(), adopt.founders());
            }
        } else if (step instanceof ClusterFormation.Wait wait) {
            reportWaiting(wait.reason());
        }
    }

    /**
     * Rule F6: only members know each other's ids. Until this broker has a cluster, it dials nobody, and its directory
     * can get another id. Akka reports the members one by one, so this waits a moment after the admission.
     */
    private boolean isIdFree() {
        CurrentClusterState state = cluster.state();
        return elapsed(trackAdmission(), TICK)
                && duplicate(state, otherBrokers(state)).isEmpty();
    }

    /** A broker that is not a member yet waits for its seeds, and {@link QuorumJoinDecider} reports that. */
    private void reportWaiting(String reason) {
        if (isAdmitted(cluster)) {
            status.waitsFor("waits for its cluster: " + reason);
        }
        if (System.nanoTime() - reportAt > 0) {
            reportAt = System.nanoTime() + REPORT_EVERY.toNanos();
            context.getLog().info("this broker waits for its cluster: {}", reason);
        }
    }

    private void storeClusterId(String clusterId, List<Voter> initialVoters) {
        recording = true;
        context.pipeToSelf(
                CompletableFuture.runAsync(() -> directory.joinCluster(clusterId, initialVoters), blocking),
                (done, failure) -> new Recorded(failure));
    }

    private Behavior<Command> onRecorded(Recorded recorded) {
        recording = false;
        if (recorded.failure() != null) {
            context.getLog()
                    .error("the cluster cannot be recorded in the data directory; trying again", recorded.failure());
            return Behaviors.same();
        }
        context.getLog()
                .info(
                        "broker={} belongs to cluster={} formed by {}",
                        directory.meta().brokerId(),
                        directory.meta().clusterId().orElseThrow(),
                        directory.meta().founders().stream().map(Voter::broker).toList());
        status.waitsFor(null);
        logIfVotersDiffer();
        handshakes.markFormed();
        knownNodes(otherBrokers(cluster.state())).forEach(this::introduceTo);
        listener.formed();
        return Behaviors.same();
    }

    // whether this broker belongs to the cluster

    private void checkMembership(CurrentClusterState state, Set<Member> others) {
        Optional<String> refusal = duplicateIdReason(state, others);
        if (refusal.isEmpty() && directory.meta().isFormed()) {
            refusal = formation.reasonForWrongCluster(
                    directory.meta().clusterId().orElseThrow(), isNewcomer(others), nowMs());
        }
        if (refusal.isPresent()) {
            verified = true;
            listener.refused(refusal.get());
            return;
        }
        boolean allIntroduced = others.stream()
                .filter(member -> !state.getUnreachable().contains(member))
                .noneMatch(member -> handshakes.needsReplyFrom(node(member)));
        if (directory.meta().isFormed()
                && duplicateSince == null
                && (allIntroduced || elapsed(trackAdmission(), VERIFY_MAX))) {
            markVerified();
        }
    }

    private void markVerified() {
        verified = true;
        listener.verified();
    }

    /** Another live broker with the same number that was here before this one. */
    private Optional<Member> duplicate(CurrentClusterState state, Set<Member> others) {
        return others.stream()
                .filter(member -> member.hasRole(roleOfSelf()))
                .filter(member -> !member.status().equals(MemberStatus.down()))
                .filter(member -> !state.getUnreachable().contains(member))
                .filter(member -> member.isOlderThan(cluster.selfMember()))
                .findFirst();
    }

    private Optional<String> duplicateIdReason(CurrentClusterState state, Set<Member> others) {
        Optional<Member> duplicate = duplicate(state, others);
        if (duplicate.isEmpty()) {
            duplicateSince = null;
            return Optional.empty();
        }
        if (duplicateSince == null) {
            duplicateSince = System.nanoTime();
        }
        return elapsed(duplicateSince, DUPLICATE_ID_GRACE)
                ? Optional.of("broker-id " + directory.meta().brokerId() + " is already used by the broker at "
                        + duplicate.get().address().hostPort() + ": set another barnabas.broker-id for this broker")
                : Optional.empty();
    }

    private String roleOfSelf() {
        return Shards.role(directory.meta().brokerId());
    }

    private boolean isNewcomer(Set<Member> others) {
        return others.stream().allMatch(member -> member.isOlderThan(cluster.selfMember()));
    }

    private @Nullable Long trackAdmission() {
        if (admittedNanos == null && isAdmitted(cluster)) {
            admittedNanos = System.nanoTime();
        }
        return admittedNanos;
    }

    /**
     * Whether this broker is a member. New members count, too: Akka calls a member {@code Up} only after all others
     * have seen it, and that waits as long as one of them is unreachable.
     */
    public static boolean isAdmitted(Cluster cluster) {
        return ADMITTED_STATUSES.contains(cluster.selfMember().status());
    }

    private static boolean elapsed(@Nullable Long since, Duration duration) {
        return since != null && System.nanoTime() - since > duration.toNanos();
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    }
}
