package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Settings with which operators protect their brokers. */
@Tag("cluster")
@Tag("side-by-side")
class GuardingSettingsIT {
    private static final String DECOMPRESSED = "max.decompressed.message.bytes";
    private static final String OVERRIDES = "max.connections.per.ip.overrides";

    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create();

    private static final Clients clients = Clients.of(broker);

    private static void setForAllBrokers(Admin admin, String name, String value) throws Exception {
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(set)))
                .all()
                .get();
    }

    @Test
    void aRecordThatIsTooLargeAfterDecompressionIsRefused() throws Exception {
        try (Admin admin = clients.admin();
                Producer<byte[], byte[]> producer =
                        clients.producer(Map.of("compression.type", "zstd", "max.request.size", 10_000_000))) {
            setForAllBrokers(admin, DECOMPRESSED, "1048576");
            clients.createTopic("limited", 1, Map.of());
            clients.createTopic("generous", 1, Map.of(DECOMPRESSED, "6000000"));

            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("limited", new byte[5_000_000]))
                            .get())
                    .hasCauseInstanceOf(InvalidRecordException.class)
                    .hasMessageContaining(DECOMPRESSED + "=1048576");
            assertThat(producer.send(new ProducerRecord<>("limited", new byte[1_000_000]))
                            .get()
                            .offset())
                    .isZero();
            assertThat(producer.send(new ProducerRecord<>("generous", new byte[5_000_000]))
                            .get()
                            .offset())
                    .isZero();
        }
    }

    @Test
    void anAddressCanBeBlocked() throws Exception {
        try (Admin admin = clients.admin()) {
            setForAllBrokers(admin, OVERRIDES, "127.0.0.9:0, [::1]:7");
            await().until(() -> isRefused("127.0.0.9"));
            assertThat(isRefused("127.0.0.8")).isFalse();

            setForAllBrokers(admin, OVERRIDES, "");
            await().until(() -> !isRefused("127.0.0.9"));

            assertThatThrownBy(() -> setForAllBrokers(admin, OVERRIDES, "127.0.0.9"))
                    .hasMessageContaining("'127.0.0.9' is not host:count");
        }
    }

    private static boolean isRefused(String from) throws IOException {
        try (Socket socket =
                new Socket(InetAddress.ofLiteral("127.0.0.1"), broker.kafkaPort(), InetAddress.ofLiteral(from), 0)) {
            socket.setSoTimeout(1000);
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException open) {
            return false;
        } catch (SocketException reset) {
            return true;
        }
    }
}
