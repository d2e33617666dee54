package barnabas.broker.mirror;

import akka.actor.typed.ActorSystem;
import barnabas.broker.ClusterView;
import barnabas.broker.ReplicaDirectory;
import barnabas.config.BrokerConfigLayers;
import barnabas.events.Events;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorImage;
import barnabas.mirror.MirrorAccount;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * What the mirrors of a broker use of it. All parts are thread-safe.
 *
 * @param isRegistered whether this broker's image is up to date
 * @param nodeConfigs the settings of the configuration file, under Kafka's names
 * @param diskLimit {@code barnabas.balance.disk-limit} in that file
 * @param blocking runs everything that may block
 */
public record MirrorParts(
        ActorSystem<?> system,
        ClusterView cluster,
        BooleanSupplier isRegistered,
        ReplicaDirectory replicas,
        SourceFiles files,
        Map<String, String> nodeConfigs,
        double diskLimit,
        Events events,
        InstantSource clock,
        Executor blocking,
        EarlierSchemaIds earlierSchemaIds) {
    /** The account of a mirror at this moment. */
    public MirrorAccount account(MirrorImage mirror, MirrorReports reports) {
        MetadataImage image = cluster.image();
        return new MirrorAccount(
                image,
                image.mirrors().getOrDefault(mirror.name(), mirror),
                reports.partitions(),
                reports.findings(),
                clock.millis());
    }

    /** The defaults of topics. */
    public BrokerConfigLayers defaults(MetadataImage image) {
        return image.configLayers(cluster.self(), nodeConfigs);
    }
}
