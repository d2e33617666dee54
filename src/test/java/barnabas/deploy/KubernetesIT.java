package barnabas.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.disk.Programs;
import barnabas.testkit.network.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real API server gets {@code deploy/kubernetes}, and brokers run as the pods that Kubernetes makes of it. */
@Tag("system")
class KubernetesIT {
    private static final String NETWORK = "10.244.0.";

    @TempDir
    Path folder;

    private final List<Pod> pods = new ArrayList<>();

    @AfterEach
    void removeThePods() throws IOException {
        for (Pod pod : pods) {
            pod.close();
        }
    }

    @Test
    void thePodsFormAClusterAndKeepTheirRecordsThroughARollingUpdate() throws Exception {
        try (NetworkHost host = new NetworkHost()) {
            ControlPlane kubernetes = new ControlPlane(host, folder);
            kubernetes.start();
            kubernetes.kubectl("create namespace " + ControlPlane.NAMESPACE);
            kubernetes.kubectl(
                    "label namespace " + ControlPlane.NAMESPACE + " pod-security.kubernetes.io/enforce=restricted");
            kubernetes.kubectl("create secret generic barnabas-management --from-literal=password=sesame");
            kubernetes.kubectl("apply --validate=strict -k deploy/kubernetes");
            startPods(kubernetes);
            await("the budget covers all pods")
                    .until(() -> kubernetes
                            .get("poddisruptionbudget barnabas")
                            .at("status/expectedPods")
                            .text()
                            .equals("3"));

            pods.get(0)
                    .exec("barnabas topic create orders --replication-factor 3; echo loaf | barnabas produce orders");
            for (Pod pod : pods) {
                pod.stop();
                pod.start();
                pod.awaitProbes();
            }

            assertThat(pods.get(2).exec("barnabas consume orders --from beginning --exit-at-end"))
                    .isEqualTo("loaf");
            await().untilAsserted(() -> assertThat(pods.get(1).exec("barnabas doctor || true"))
                    .contains("No problems found")
                    .doesNotContain("not checked"));
        }
    }

    private void startPods(ControlPlane kubernetes) throws IOException {
        Path image = folder.resolve("image");
        Programs.run("cp", "-a", BrokerProcess.DISTRIBUTION.toString(), image.toString());
        Programs.run("cp", "deploy/docker/entrypoint", image.resolve("bin").toString());
        Path hosts = Network.writeHosts(folder, 0);
        kubernetes.host().addBridge(NETWORK + 254);
        for (Yaml created : await("there are pods")
                .until(() -> kubernetes.get("pods").at("items").list(), all -> all.size() == 3)) {
            Pod pod = new Pod(kubernetes, created, image, hosts);
            pods.add(pod);
            String address = NETWORK + pods.size();
            kubernetes.host().connect(pod.host(), address);

            Files.write(hosts, List.of(address + " " + pod.names()), StandardOpenOption.APPEND);
            pod.start();
        }
        pods.forEach(Pod::awaitProbes);
    }
}
