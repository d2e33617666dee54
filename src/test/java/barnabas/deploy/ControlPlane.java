package barnabas.deploy;

import static org.awaitility.Awaitility.await;

import barnabas.it.disk.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The control plane of Kubernetes, on the loopback address of a host. It creates pods, and has no nodes to run them. */
record ControlPlane(NetworkHost host, Path folder) {
    static final String NAMESPACE = "castle";

    void start() throws IOException {
        Programs.assumeInstalled("etcd", "kube-apiserver", "kube-controller-manager", "kubectl", "openssl");
        Path key = folder.resolve("accounts.key");
        Programs.run("openssl", "genrsa", "-out", key.toString(), "2048");
        String token = UUID.randomUUID().toString();
        Path tokens = Files.writeString(folder.resolve("tokens.csv"), token + ",admin,admin,system:masters\n");
        Files.writeString(folder.resolve("kubeconfig"), """
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: admin, namespace: %s}}]
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:6443", certificate-authority: apiserver.crt}}]
                users: [{name: admin, user: {token: %s}}]
                """.formatted(NAMESPACE, token));
        launch("etcd", "--data-dir=" + folder.resolve("etcd"));
        launch(
                "kube-apiserver",
                "--etcd-servers=http://127.0.0.1:2379",
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--cert-dir=" + folder,
                "--token-auth-file=" + tokens,
                "--service-cluster-ip-range=10.96.0.0/24",
                "--service-account-issuer=test",
                "--service-account-key-file=" + key,
                "--service-account-signing-key-file=" + key);
        await("the API server is ready")
                .ignoreExceptions()
                .until(() -> kubectl("get --raw /readyz").equals("ok"));
        launch(
                "kube-controller-manager",
                "--kubeconfig=" + folder.resolve("kubeconfig"),
                "--controllers=statefulset,serviceaccount,disruption",
                "--leader-elect=false",
                "--secure-port=0");
    }

    private void launch(String... command) throws IOException {
        host.start(folder.resolve(command[0] + ".log"), List.of(command));
    }

    /** Spaces separate the arguments. A warning fails the command. */
    String kubectl(String arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "kubectl",
                "--kubeconfig=" + folder.resolve("kubeconfig"),
                "--cache-dir=" + folder.resolve("cache"),
                "--warnings-as-errors"));
        command.addAll(List.of(arguments.split(" ")));
        return host.run(command);
    }

    Yaml get(String what) throws IOException {
        return Yaml.parse(kubectl("get --output=yaml " + what)).get(0);
    }
}
