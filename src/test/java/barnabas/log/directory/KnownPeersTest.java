package barnabas.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.directory.KnownPeers.Address;
import barnabas.model.BrokerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownPeersTest {
    @TempDir
    Path temp;

    @Test
    void peersAreReadAsTheyWereWritten() {
        try (DataDirectory directory = open()) {
            Map<BrokerId, Address> peers = Map.of(
                    new BrokerId(2), new Address("host", 25520, 25521), new BrokerId(3), new Address("::1", 1, 2));
            new KnownPeers(directory).write(peers);
            assertThat(new KnownPeers(directory).read()).isEqualTo(peers);
        }
    }

    @Test
    void withoutAFileThereAreNoPeers() {
        try (DataDirectory directory = open()) {
            assertThat(new KnownPeers(directory).read()).isEmpty();
        }
    }

    @Test
    void aDamagedFileIsIgnored() throws IOException {
        try (DataDirectory directory = open()) {
            Files.writeString(directory.root().resolve(KnownPeers.FILE), "2=host:25520:25521\nnonsense\n");
            assertThat(new KnownPeers(directory).read()).isEmpty();
        }
    }

    private DataDirectory open() {
        return DataDirectory.open(temp.resolve("data"), new BrokerId(1), Optional.empty());
    }
}
