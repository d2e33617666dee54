package barnabas.server;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import barnabas.access.Authorizer;
import barnabas.broker.ClusterView;
import barnabas.broker.ProduceGate;
import barnabas.broker.RecordDeletion;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.balance.Plans;
import barnabas.broker.balance.RecentUsage;
import barnabas.broker.balance.Transfers;
import barnabas.broker.queue.ShareLeaders;
import barnabas.controller.ControllerApi;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.events.EventFilter;
import barnabas.events.EventLog;
import barnabas.events.Events;
import barnabas.log.flush.FlushCounters;
import barnabas.management.balance.BalanceApi;
import barnabas.management.clients.ClientsApi;
import barnabas.management.cluster.ClusterApi;
import barnabas.management.configs.ConfigsApi;
import barnabas.management.deadletters.DeadLettersApi;
import barnabas.management.emptying.EmptyingApi;
import barnabas.management.events.EventsApi;
import barnabas.management.groups.GroupsApi;
import barnabas.management.http.Subject;
import barnabas.management.load.LoadApi;
import barnabas.management.messages.MessagesApi;
import barnabas.management.metrics.MetricsApi;
import barnabas.management.metrics.QueueUsage;
import barnabas.management.tiering.TieringApi;
import barnabas.management.topics.TopicsApi;
import barnabas.management.transactions.TransactionsApi;
import barnabas.metadata.TopicDefaults;
import barnabas.metadata.TopicImage;
import barnabas.metrics.Meters;
import barnabas.model.BrokerId;
import barnabas.tier.StoreHealth;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lists the subjects of the management port, and gives each the parts of the broker that it uses. The constructors of
 * the subjects describe these parts. The tests of the port serve the same list, so they cover a new subject too.
 */
public record ManagementSubjects(
        ActorSystem<?> system,
        ClusterView cluster,
        ReplicaDirectory replicas,
        GroupCoordinators groups,
        TransactionCoordinators transactions,
        ShareLeaders shareLeaders,
        QueueUsage queueUsage,
        Supplier<@Nullable ControllerApi> controller,
        Supplier<List<BrokerId>> voters,
        Transfers transfers,
        Plans plans,
        RecentUsage usage,
        ProduceGate gate,
        Meters meters,
        FlushCounters flushes,
        Supplier<StoreHealth> store,
        Function<EventFilter, EventLog.Found> events,
        ToIntFunction<TopicImage> minInSync,
        Duration transactionTimeoutMax,
        Map<String, String> nodeConfigs,
        TopicDefaults topicDefaults,
        Events auditLog,
        Authorizer.Mode authorization,
        Status status,
        Executor blocking) {

    /** What a broker reports about itself. No method blocks. */
    public interface Status {

        boolean isReady();

        @Nullable String waitsFor();

        Optional<String> clockDoubt();

        List<String> securityWarnings();

        CompletionStage<List<String>> unansweredSeeds();
    }

    public List<Subject> create() {
        return List.of(
                new ClusterApi(
                        cluster, usage, controller, voters, status::waitsFor, status::securityWarnings, auditLog),
                new TopicsApi(cluster, replicas, usage, controller, transfers, auditLog),
                new ConfigsApi(cluster, nodeConfigs, topicDefaults, usage, controller),
                new ClientsApi(cluster.metadata(), authorization),
                new MessagesApi(cluster, replicas, gate, meters, system, blocking),
                new EmptyingApi(
                        cluster,
                        new RecordDeletion(cluster.self(), cluster.metadata(), replicas, nodeConfigs),
                        auditLog),
                new GroupsApi(cluster, groups, replicas, shareLeaders, auditLog, blocking),
                new DeadLettersApi(cluster, shareLeaders, auditLog, blocking),
                new TransactionsApi(cluster, transactions, replicas),
                new EventsApi(cluster, events, system, blocking),
                new LoadApi(cluster, groups, replicas, meters, status::clockDoubt, blocking),
                new BalanceApi(cluster, plans, controller, status::unansweredSeeds, blocking),
                new TieringApi(cluster, replicas, store, blocking),
                new MetricsApi(
                        cluster,
                        plans,
                        replicas,
                        groups,
                        transactions,
                        shareLeaders,
                        queueUsage,
                        meters,
                        flushes,
                        store,
                        minInSync,
                        transactionTimeoutMax,
                        status::isReady,
                        system.dispatchers().lookup(DispatcherSelector.blocking())));
    }
}
