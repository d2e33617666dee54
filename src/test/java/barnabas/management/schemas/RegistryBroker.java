package barnabas.management.schemas;

import barnabas.it.Clients;
import barnabas.server.EmbeddedBrokers;
import barnabas.server.Node;
import barnabas.server.config.NodeConfig;
import barnabas.testkit.process.Folders;
import barnabas.testkit.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** An embedded broker that serves the registry. As a static extension, it serves a test class. */
public final class RegistryBroker implements BeforeAllCallback, AfterAllCallback {
    private final int port = FreePorts.take(1).get(0);
    private final String settings;
    private Path folder;
    private NodeConfig config;
    private Node node;

    /** @param settings further settings, below {@code barnabas} */
    public RegistryBroker(String settings) {
        this.settings = settings;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        folder = Files.createTempDirectory("barnabas-schemas-");
        config = EmbeddedBrokers.config(
                folder.resolve("data"),
                "barnabas { groups.offsets-partitions = 1, schemas { enabled = true, port = " + port + " }\n" + settings
                        + "\n}");
        node = Node.start(config);
    }

    public void restart() {
        EmbeddedBrokers.stop(node);
        node = Node.start(config);
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        EmbeddedBrokers.stop(node);
        Folders.delete(folder);
        FreePorts.release(List.of(port));
    }

    public RegistryHttp registry() {
        return new RegistryHttp(URI.create("http://127.0.0.1:" + port));
    }

    /** The same client for the management port. */
    RegistryHttp management() {
        return new RegistryHttp(URI.create("http://" + node.management()));
    }

    Clients clients() {
        return new Clients(node.kafka().toString());
    }
}
