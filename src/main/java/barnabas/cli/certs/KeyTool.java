package barnabas.cli.certs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the {@code keytool} of this Java, because Java has no public API that signs certificates. */
record KeyTool(Path store, String password) {
    /** The password is not on the command line, where other users of the machine could read it. */
    private static final String PASSWORD_VARIABLE = "BARNABAS_KEYTOOL_PASSWORD";

    private static final int SECONDS_MAX = 60;

    /** Creates a key with a certificate in the store. {@code options} say who signs it and what it contains. */
    void generate(String alias, String subject, int days, String... options) throws IOException {
        run(
                options,
                "-genkeypair",
                "-alias",
                alias,
                "-dname",
                subject,
                "-validity",
                Integer.toString(days),
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1");
    }

    /** Writes a request for a certificate with the key and the name of an entry. */
    void request(String alias, Path request) throws IOException {
        run(new String[0], "-certreq", "-alias", alias, "-file", request.toString());
    }

    /** Signs a request, and writes the certificate in PEM. {@code options} say what it contains. */
    void sign(String signer, Path request, Path certificate, int days, String... options) throws IOException {
        run(
                options,
                "-gencert",
                "-alias",
                signer,
                "-infile",
                request.toString(),
                "-outfile",
                certificate.toString(),
                "-rfc",
                "-validity",
                Integer.toString(days));
    }

    private void run(String[] options, String... what) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1", // it starts twice as fast
                "-J-XX:+UseSerialGC",
                // The store's password is random and long, so deriving its keys slowly would protect nothing.
                "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
                "-J-Dkeystore.pkcs12.keyPbeIterationCount=1",
                "-J-Dkeystore.pkcs12.macIterationCount=1"));
        command.addAll(Arrays.asList(what));
        command.addAll(Arrays.asList(options));
        command.addAll(
                List.of("-keystore", store.toString(), "-storetype", "PKCS12", "-storepass:env", PASSWORD_VARIABLE));
        ProcessBuilder keytool = new ProcessBuilder(command).redirectErrorStream(true);
        keytool.environment().put(PASSWORD_VARIABLE, password);
        Process process = keytool.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (!process.waitFor(SECONDS_MAX, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IOException("keytool " + what[0] + " failed: " + output.strip());
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while keytool was running", hurried);
        } finally {
            process.destroyForcibly();
        }
    }
}
