package barnabas.server;

import akka.actor.typed.javadsl.ActorContext;
import barnabas.management.ManagementServer;
import barnabas.management.access.Visitors;
import barnabas.management.http.Subject;
import barnabas.server.config.NodeConfig;
import barnabas.server.config.NodeConfig.Endpoint;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The management port of a broker, and the actors that answer for its subjects. Thread-safe. */
final class NodeManagement {
    private final BrokerCore core;
    private final Visitors visitors;
    private final Readiness readiness;
    private final List<Subject> subjects;
    private @Nullable CompletionStage<ManagementServer> server;

    NodeManagement(BrokerCore core, Visitors visitors, Readiness readiness, List<Capability> capabilities) {
        this.core = core;
        this.visitors = visitors;
        this.readiness = readiness;
        this.subjects = capabilities.stream()
                .flatMap(capability -> capability.subjects().stream())
                .toList();
    }

    void startResponders(ActorContext<?> context) {
        subjects.forEach(subject -> subject.responders().forEach((name, responder) -> context.spawn(responder, name)));
    }

    /** Binds the port, once. Fails if it is not available. */
    synchronized CompletionStage<ManagementServer> bind() {
        if (server == null) {
            NodeConfig config = core.config();
            Endpoint http = config.management();
            server = ManagementServer.start(
                    core.system(),
                    subjects,
                    readiness::isReady,
                    config.access(),
                    visitors,
                    config.tls(),
                    http.host(),
                    http.port());
        }
        return server;
    }
}
