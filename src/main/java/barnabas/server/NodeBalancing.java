package barnabas.server;

import akka.actor.typed.javadsl.ActorContext;
import akka.cluster.Cluster;
import barnabas.broker.ClusterView;
import barnabas.broker.ProduceGate;
import barnabas.broker.balance.BalanceScheduler;
import barnabas.broker.balance.ClusterTransfers;
import barnabas.broker.balance.ClusterUsage;
import barnabas.broker.balance.CopyReports;
import barnabas.broker.balance.HandOver;
import barnabas.broker.balance.PreferredLeaderRestorer;
import barnabas.broker.balance.PublishedPlans;
import barnabas.broker.balance.RecentUsage;
import barnabas.broker.balance.ReplicaMoves;
import barnabas.broker.balance.SuccessorChoice;
import barnabas.broker.balance.TransferResponder;
import barnabas.broker.balance.Transfers;
import barnabas.broker.balance.UsageResponder;
import barnabas.cluster.BrokerRoles;
import barnabas.controller.ControllerApi;
import barnabas.management.balance.BalanceApi;
import barnabas.management.http.Subject;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.Replica;
import barnabas.replication.ReplicationLinks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What moves the leaderships and replicas of the cluster, and the reports of usage on which that is based. */
final class NodeBalancing implements Capability {
    private static final String LEADER_BALANCE = "leader-balance";

    private final BrokerCore core;
    private final Supplier<List<CoordinatedTopic>> internalTopics;
    private final Transfers transfers;
    private final ClusterUsage usage;
    private final RecentUsage recentUsage;
    private final PublishedPlans plans = new PublishedPlans();

    NodeBalancing(BrokerCore core, Supplier<List<CoordinatedTopic>> internalTopics) {
        this.core = core;
        this.internalTopics = internalTopics;
        ReplicationLinks links = core.links();
        this.transfers = new ClusterTransfers(core.cluster(), core.system().executionContext());
        this.usage = new ClusterUsage(core.cluster(), links::ask, links::nowMs);
        this.recentUsage = new RecentUsage(core.cache(), usage);
        UsageResponder.serve(
                links, core.replicas()::all, core.storage().directory().root());
        CopyReports.serve(links, core.cache(), core.replicas());
    }

    Transfers transfers() {
        return transfers;
    }

    RecentUsage recentUsage() {
        return recentUsage;
    }

    PublishedPlans plans() {
        return plans;
    }

    @Override
    public List<Subject> subjects() {
        return List.of(new BalanceApi(
                core.cluster(),
                plans,
                core.metadata()::controller,
                () -> UnansweredSeeds.find(core.system(), core.config()),
                core.blocking()));
    }

    @Override
    public void startUpkeep(ActorContext<?> guardian, ControllerApi controller) {
        ClusterView cluster = core.cluster();
        guardian.spawn(TransferResponder.create(core.replicas()), TransferResponder.NAME);
        guardian.spawn(
                PreferredLeaderRestorer.create(
                        cluster.self(), core.cache(), core.replicas(), cluster.leaders(), transfers),
                LEADER_BALANCE);
        guardian.spawn(ReplicaMoves.create(core.cache(), core.replicas(), controller), "replica-moves");
        guardian.spawn(BalanceScheduler.create(balancerParts(controller), plans), "balancer");
    }

    private BalanceScheduler.Parts balancerParts(ControllerApi controller) {
        return new BalanceScheduler.Parts(
                core.cluster(),
                core.config().balance(),
                internalTopics.get().stream()
                        .collect(Collectors.toUnmodifiableMap(
                                CoordinatedTopic::name, CoordinatedTopic::replicationFactor)),
                core.metadata()::voters,
                () -> BrokerRoles.up(Cluster.get(core.system().classicSystem()).state()),
                usage,
                new CopyReports(core.links()::ask),
                controller,
                transfers,
                core.events(),
                Pools.balancer());
    }

    /**
     * Hands over all leaderships of this broker, and takes none of them back. Completes with their number, after
     * {@code most} at the latest.
     */
    CompletionStage<Long> handOver(ActorContext<?> guardian, ProduceGate gate, Duration most) {
        guardian.getChild(LEADER_BALANCE).ifPresent(guardian::stop);
        ClusterView cluster = core.cluster();
        long nowMs = System.currentTimeMillis();
        SuccessorChoice successors = new SuccessorChoice(cluster.self(), cluster.image(), cluster.leaders(), nowMs);
        return new HandOver(
                        gate,
                        replica -> successors.of(
                                replica.topicId(), replica.topicPartition().partition()))
                .handOverAll(core.replicas().all(), nowMs, most);
    }

    /**
     * Begins a hand-over of each partition that this broker leads. The successor is random, because it may not serve
     * clients either. So a partition soon reaches a broker that does, if it has one.
     */
    void giveAwayLeaderships() {
        for (Replica replica : core.replicas().all()) {
            if (replica.snapshot().leading()) {
                TopicPartition partition = replica.topicPartition();
                List<BrokerId> others = new ArrayList<>(core.cluster()
                        .leaders()
                        .lastInSync(new PartitionId(partition.topic(), partition.partition(), replica.topicId())));
                others.remove(core.cluster().self());
                Collections.shuffle(others);
                others.stream().findFirst().ifPresent(replica::transfer);
            }
        }
    }
}
