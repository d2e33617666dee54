package barnabas.server;

import akka.actor.typed.ActorSystem;
import barnabas.access.Authentication;
import barnabas.broker.ProduceGate;
import barnabas.broker.transaction.TransactionTopic;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.events.Events;
import barnabas.events.FailedLogin;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.Features;
import barnabas.gateway.Gateway;
import barnabas.gateway.GatewayConfig;
import barnabas.gateway.Limits;
import barnabas.gateway.ListenerSecurity;
import barnabas.gateway.Losses;
import barnabas.gateway.admin.AdminContext;
import barnabas.gateway.admin.AdminHandlers;
import barnabas.gateway.data.DescribeProducersHandler;
import barnabas.gateway.data.FetchHandler;
import barnabas.gateway.data.FetchSessions;
import barnabas.gateway.data.ListOffsetsHandler;
import barnabas.gateway.data.MetadataAnswer;
import barnabas.gateway.data.MetadataHandler;
import barnabas.gateway.data.OffsetForLeaderEpochHandler;
import barnabas.gateway.data.PartitionLookup;
import barnabas.gateway.data.ProduceHandler;
import barnabas.gateway.data.ReadReplicas;
import barnabas.gateway.data.ShareAcknowledgeHandler;
import barnabas.gateway.data.ShareCalls;
import barnabas.gateway.data.ShareFetchHandler;
import barnabas.gateway.groups.GroupContext;
import barnabas.gateway.groups.GroupHandlers;
import barnabas.gateway.permissions.PermissionTable;
import barnabas.gateway.transactions.TransactionContext;
import barnabas.gateway.transactions.TransactionHandlers;
import barnabas.metrics.Meters;
import barnabas.server.config.AkkaSettings;
import barnabas.server.config.NodeConfig;
import barnabas.server.config.NodeConfig.Endpoint;
import barnabas.sockets.Channels;
import barnabas.sockets.LoginTasks;
import barnabas.tls.PortCertificates;
import barnabas.tls.RefusedCertificate;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;

/** What Kafka clients use on a broker: a handler for each API, and the configured listeners. */
final class KafkaListeners {
    private final ActorSystem<?> system;
    private final NodeConfig config;
    private final ProduceGate produceGate;
    private final Meters meters;
    private final Events events;
    private final ClientAccess access;
    private final Executor coldReads;

    KafkaListeners(
            ActorSystem<?> system,
            NodeConfig config,
            ProduceGate produceGate,
            Meters meters,
            Events events,
            ClientAccess access,
            Executor coldReads) {
        this.system = system;
        this.config = config;
        this.produceGate = produceGate;
        this.meters = meters;
        this.events = events;
        this.access = access;
        this.coldReads = coldReads;
    }

    /** Binds the listeners, beginning with {@code barnabas.kafka}. Fails if an address is not available. */
    CompletionStage<List<Gateway>> start(
            AdminContext context,
            GroupCoordinators coordinators,
            NodeQueues queues,
            TransactionContext transactions,
            Losses losses) {
        return Gateway.start(
                        system.classicSystem(),
                        gateway(),
                        meters,
                        events,
                        () -> new Features(
                                context.metadata().image().featureLevel(),
                                config.transactions().version(),
                                config.transactions().twoPhaseCommit()),
                        losses,
                        handlers(context, coordinators, queues, transactions),
                        PermissionTable.create(
                                () -> context.metadata().image(),
                                config.topics().autoCreate()))
                .thenCompose(main -> bindRemaining(
                        main, new ArrayList<>(config.listeners().entrySet()), new ArrayList<>(List.of(main))));
    }

    /** Binds the remaining listeners, one after the other. */
    private CompletionStage<List<Gateway>> bindRemaining(
            Gateway main, List<Map.Entry<String, NodeConfig.Listener>> left, List<Gateway> bound) {
        if (left.isEmpty()) {
            return CompletableFuture.completedFuture(bound);
        }
        Map.Entry<String, NodeConfig.Listener> next = left.remove(0);
        Endpoint endpoint = next.getValue().bind();
        return main.bindAdditional(
                        next.getKey(),
                        endpoint.host(),
                        endpoint.port(),
                        listenerSecurity(next.getValue().protection()))
                .thenCompose(listener -> {
                    bound.add(listener);
                    return bindRemaining(main, left, bound);
                });
    }

    private ListenerSecurity listenerSecurity(NodeConfig.Protection protection) {
        PortCertificates certificates = protection.certificates();
        NodeConfig.Security security = config.security();
        return new ListenerSecurity(
                certificates == null
                        ? Channels.PLAIN
                        : Channels.tls(certificates::serverEngine, LoginTasks.POOL, this::reportRefusedCertificate),
                protection.mechanisms().isEmpty()
                        ? null
                        : new Authentication(
                                protection.mechanisms(), access.users(), security.sessionMax(), security.tokens()),
                security.names(),
                access.authorizer(),
                access.usage());
    }

    private void reportRefusedCertificate(InetAddress from, SSLException failure) {
        String reason = RefusedCertificate.reason(failure);
        if (reason != null) {
            events.emit(FailedLogin.event("kafka", from, reason));
        }
    }

    private GatewayConfig gateway() {
        NodeConfig.Limits limits = config.limits();
        return new GatewayConfig(
                config.kafka().host(),
                config.kafka().port(),
                listenerSecurity(config.protection()),
                AkkaSettings.DISPATCHER,
                new Limits(
                        limits.requestBytes(),
                        limits.connections(),
                        limits.connectionsPerIp(),
                        limits.inflightBytes(),
                        limits.inflightRequests(),
                        limits.idleTimeout(),
                        limits.requestTimeout(),
                        limits.authenticationTimeout(),
                        limits.requestTimeout()),
                config.rebootstrapsProducers());
    }

    private List<ApiHandler<?, ?>> handlers(
            AdminContext context, GroupCoordinators coordinators, NodeQueues queues, TransactionContext transactions) {
        PartitionLookup partitions = new PartitionLookup(context.metadata(), context.replicas(), context.leaders());
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(
                AdminHandlers.create(context, config.security().users().names()));
        handlers.addAll(GroupHandlers.create(new GroupContext(
                context.metadata(),
                context.leaders(),
                coordinators,
                queues.leaders(),
                new TransactionTopic(
                        context.controller(),
                        config.transactions().partitions(),
                        config.transactions().replicationFactor())::create,
                config.groups().heartbeatWaitClients(),
                context.auditLog())));
        handlers.addAll(TransactionHandlers.create(transactions));
        handlers.add(new MetadataHandler(
                context.metadata(),
                new MetadataAnswer(context.leaders()),
                context.controller(),
                context.leaderWaits(),
                config.topics().autoCreate(),
                Pools.largeResponses()));
        handlers.add(new ProduceHandler(partitions, produceGate, meters, events));
        handlers.add(new FetchHandler(
                partitions,
                config.readsByRack() ? ReadReplicas.rackAware(config.brokerId()) : ReadReplicas.LEADERS,
                meters,
                events,
                new FetchSessions(),
                system.classicSystem().scheduler(),
                system.executionContext(),
                coldReads,
                access.usage()));
        ShareCalls shareCalls = new ShareCalls(queues.queues(), partitions);
        handlers.add(new ShareFetchHandler(shareCalls, meters, access.usage()));
        handlers.add(new ShareAcknowledgeHandler(shareCalls));
        handlers.add(new ListOffsetsHandler(partitions));
        handlers.add(new OffsetForLeaderEpochHandler(partitions));
        handlers.add(new DescribeProducersHandler(partitions));
        return handlers;
    }
}
