package barnabas.server;

import akka.actor.typed.javadsl.ActorContext;
import barnabas.broker.schema.ClusterRegistry;
import barnabas.broker.schema.RegistryApi;
import barnabas.broker.schema.SchemasResponder;
import barnabas.controller.ControllerApi;
import barnabas.coordinator.schema.ActiveSchemas;
import barnabas.coordinator.schema.SchemaCoordinator;
import barnabas.management.HttpPort;
import barnabas.management.access.Access;
import barnabas.management.access.Visitors;
import barnabas.management.http.Subject;
import barnabas.management.schemas.RegistryRoutes;
import barnabas.management.schemas.SchemasApi;
import barnabas.metadata.SchemaTopic;
import barnabas.model.FeatureLevel;
import barnabas.model.InternalTopicNames;
import barnabas.schema.SchemaIds;
import barnabas.server.Capability.CoordinatedTopic;
import barnabas.server.config.NodeConfig;
import barnabas.server.config.NodeConfig.Endpoint;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A broker's part in the schema registry. Each broker can be its coordinator, also one that does not serve its port. */
record NodeSchemas(BrokerCore core, Visitors visitors, RegistryApi registry) implements Capability {
    private static final Logger LOG = LoggerFactory.getLogger(NodeSchemas.class);

    NodeSchemas(BrokerCore core, Visitors visitors) {
        this(
                core,
                visitors,
                new ClusterRegistry(
                        core.cluster(),
                        core.metadata()::controller,
                        core.system().executionContext(),
                        Pools.schemaAnswers()));
    }

    @Override
    public List<Subject> subjects() {
        return List.of(new SchemasApi(registry, core.cluster(), core.system()));
    }

    @Override
    public List<CoordinatedTopic> coordinatedTopics() {
        SchemaIds ids = new SchemaIds(
                () -> core.cluster().image().hasCopies(),
                () -> core.cluster().image().featureLevel() >= FeatureLevel.IMPORTED_SCHEMAS,
                new Random());
        return List.of(new CoordinatedTopic(
                InternalTopicNames.SCHEMAS,
                SchemaTopic.REPLICATION_FACTOR,
                new ActiveSchemas.Parts(core.config().schemas().bytes(), ids, Pools.schemaAnalyses())));
    }

    @Override
    public void startUpkeep(ActorContext<?> guardian, ControllerApi controller) {
        guardian.spawn(
                SchemasResponder.create(new SchemaCoordinator(core.coordinators(), core.cache()::image)),
                SchemasResponder.NAME);
    }

    @Override
    public List<CompletionStage<HttpPort>> bindPorts() {
        NodeConfig config = core.config();
        Endpoint address = config.schemas().address();
        if (address == null) {
            return List.of();
        }
        // Rule R18: applications register schemas, whether or not operators may change the cluster over HTTP.
        Access access = new Access(
                config.access().user(),
                config.access().password(),
                config.access().certificates(),
                config.schemas().insecure(),
                true);
        var settings = new HttpPort.Settings("schemas", address.host(), address.port(), access, visitors, config.tls());
        var routes = new RegistryRoutes(core.system(), registry, core.metadata().auditLog());
        return List.of(HttpPort.bind(core.system(), settings, routes).thenApply(port -> {
            Endpoint bound = new Endpoint(address.host(), port.address().getPort());
            LOG.info("the schema registry is at {}://{}", config.tls() == null ? "http" : "https", bound);
            return port;
        }));
    }
}
