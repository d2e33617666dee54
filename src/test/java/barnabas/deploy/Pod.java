package barnabas.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs a pod as a kubelet would: with its arguments, variables, configuration and probes, on a host of its own. Folders
 * stand in for its image and volumes, which {@link ImageIT} covers.
 */
final class Pod implements AutoCloseable {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

    private final NetworkHost host = new NetworkHost();
    private final ControlPlane kubernetes;
    private final Yaml pod;
    private final Yaml container;
    private final Path image;
    private final Path folder;
    private final Map<String, String> environment = new HashMap<>();
    private Process process;

    /** @param hosts a file that stands in for the cluster's DNS */
    Pod(ControlPlane kubernetes, Yaml pod, Path image, Path hosts) throws IOException {
        this.kubernetes = kubernetes;
        this.pod = pod;
        this.container = pod.at("spec/containers").list().get(0);
        this.image = image;
        this.folder = Files.createDirectory(
                kubernetes.folder().resolve(pod.at("metadata/name").text()));
        Files.writeString(
                folder.resolve("node.conf"),
                kubernetes.get("configmap barnabas").at("data/node.conf").text());
        environment.put("BARNABAS_DATA_DIR", folder.resolve("data").toString());
        environment.put("BARNABAS_HEAP_OPTS", "-Xmx384m");
        environment.put("JAVA_OPTS", "-Djdk.net.hosts.file=" + hosts);
        for (Yaml variable : container.at("env").list()) {
            environment.put(variable.at("name").text(), valueOf(variable));
        }
    }

    private String valueOf(Yaml variable) throws IOException {
        Yaml secret = variable.at("valueFrom/secretKeyRef");
        Yaml field = variable.at("valueFrom/fieldRef/fieldPath");
        if (secret.value() != null) {
            String encoded = kubernetes
                    .get("secret " + secret.at("name").text())
                    .at("data/" + secret.at("key").text())
                    .text();
            return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
        }
        if (field.value() != null) {
            // A pod without a node has no label for its zone.
            return Objects.toString(pod.at(field.text().replace('.', '/')).value(), "");
        }
        return REFERENCE.matcher(variable.at("value").text()).replaceAll(name -> environment.get(name.group(1)));
    }

    NetworkHost host() {
        return host;
    }

    /** Its names in the DNS of Kubernetes: the full one, and the short one of its namespace. */
    String names() {
        String inNamespace =
                pod.at("spec/hostname").text() + "." + pod.at("spec/subdomain").text();
        return inNamespace + "." + ControlPlane.NAMESPACE + ".svc.cluster.local " + inNamespace;
    }

    void start() throws IOException {
        process = host.start(
                folder.resolve("broker.log"),
                command(Stream.concat(
                        Stream.of("/opt/barnabas/bin/entrypoint"),
                        container.at("args").list().stream().map(Yaml::text))));
    }

    void awaitProbes() {
        for (String probe : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
            await(probe)
                    .ignoreExceptions()
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> host.run(command(container.at(probe + "/exec/command").list().stream()
                                    .map(Yaml::text)))
                            .isEmpty());
        }
    }

    /** As {@code kubectl exec}, with a shell. */
    String exec(String script) throws IOException {
        return host.run(command(Stream.of("sh", "-ec", "PATH=/opt/barnabas/bin:$PATH; " + script)));
    }

    /** Sends SIGTERM, and expects a clean end within the pod's grace period. */
    void stop() throws InterruptedException {
        process.destroy();
        assertThat(process.waitFor(
                        (Integer) pod.at("spec/terminationGracePeriodSeconds").value(), TimeUnit.SECONDS))
                .isTrue();
        assertThat(process.exitValue()).isZero();
    }

    private List<String> command(Stream<String> words) {
        List<String> command = new ArrayList<>(List.of("env"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        words.map(word -> word.replace("/opt/barnabas", image.toString()).replace("/etc/barnabas", folder.toString()))
                .forEach(command::add);
        return command;
    }

    @Override
    public void close() throws IOException {
        host.close();
        if (process != null) {
            System.out.println(Files.readString(folder.resolve("broker.log")));
        }
    }
}
