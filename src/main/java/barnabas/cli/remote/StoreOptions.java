package barnabas.cli.remote;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Terminal;
import barnabas.config.ConfigException;
import barnabas.config.TieringRows;
import barnabas.server.config.NodeConfig;
import barnabas.store.ObjectStore;
import barnabas.store.StoreLocation;
import barnabas.tier.StoreCatalog;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say where the store is. */
final class StoreOptions {
    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "The configuration of a broker, which names the store")
    private @Nullable Path config;

    @Option(
            names = "--store",
            paramLabel = "STORE",
            description =
                    "The store itself: a directory, or s3://BUCKET/PREFIX with the variables BARNABAS_TIERING_S3_*."
                            + " Default: the environment's BARNABAS_TIERING_STORE,"
                            + " else that of `barnabas start --dev` in this directory")
    private @Nullable String store;

    /** Lists the topics of one name, or with null the whole store. */
    StoreCatalog read(@Nullable String topic, Terminal terminal) {
        ObjectStore opened = new PatientStore(location().open(), terminal.err(), PatientStore.Clock.SYSTEM);
        try {
            return topic == null ? StoreCatalog.read(opened) : StoreCatalog.read(opened, topic);
        } catch (IOException failed) {
            String hint = config == null && store == null ? ". Name the store with --config or --store" : "";
            throw CommandFailure.failed("Nothing can be listed, because " + failed.getMessage() + hint + ".", failed);
        }
    }

    private StoreLocation location() {
        if (store != null && config != null) {
            throw CommandFailure.usage("--config and --store both name the store. Leave one out.");
        }
        if (store != null && !store.contains("://")) {
            return new StoreLocation.Directory(Path.of(store).toAbsolutePath());
        }
        try {
            StoreLocation configured = settings().tiering().store();
            if (configured == null) {
                throw CommandFailure.failed(config + " has no tiering.store: name the store with --store.");
            }
            return configured;
        } catch (ConfigException refused) {
            throw CommandFailure.failed(
                    "The store is not known: " + refused.getMessage()
                            + (store == null ? ". Or name it with --store." : "."),
                    refused);
        }
    }

    private NodeConfig settings() {
        if (store != null) {
            return NodeConfig.of(
                    ConfigFactory.parseMap(Map.of("barnabas." + TieringRows.STORE.name(), store), "--store"));
        }
        return config == null ? NodeConfig.development(warning -> {}) : NodeConfig.load(config);
    }
}
