package barnabas.cli.remote;

import barnabas.cli.common.CommandFailure;
import barnabas.config.ConfigException;
import barnabas.server.config.NodeConfig;
import barnabas.store.DirectoryStore;
import barnabas.store.StoreException;
import barnabas.tier.StoreCatalog;
import java.nio.file.Path;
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
            paramLabel = "DIRECTORY",
            description =
                    "The store itself. Default: the environment's BARNABAS_TIERING_STORE, else that of `barnabas start --dev` in this directory")
    private @Nullable Path store;

    /** Lists the whole store. */
    StoreCatalog read() {
        try {
            return StoreCatalog.read(new DirectoryStore(directory()));
        } catch (StoreException failed) {
            String hint = config == null && store == null ? ". Name the store with --config or --store" : "";
            throw CommandFailure.failed("Nothing can be listed, because " + failed.getMessage() + hint + ".", failed);
        }
    }

    private Path directory() {
        if (store != null && config != null) {
            throw CommandFailure.usage("--config and --store both name the store. Leave one out.");
        }
        if (store != null) {
            return store.toAbsolutePath();
        }
        try {
            Path configured = (config == null ? NodeConfig.development(warning -> {}) : NodeConfig.load(config))
                    .tiering()
                    .store();
            if (configured == null) {
                throw CommandFailure.failed(config + " has no tiering.store: name the store with --store.");
            }
            return configured;
        } catch (ConfigException refused) {
            throw CommandFailure.failed(
                    "The store is not known: " + refused.getMessage() + ". Or name it with --store.", refused);
        }
    }
}
