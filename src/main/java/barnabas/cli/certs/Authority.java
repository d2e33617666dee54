package barnabas.cli.certs;

import barnabas.input.UserFiles;
import barnabas.log.file.DurableFiles;
import barnabas.tls.BrokerCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The CA of a cluster, in a folder: {@code ca.pem}, {@code ca-key.pem}, and below it a folder for each certificate that
 * it has signed. Whoever has the key can join the cluster.
 */
public record Authority(Path folder) {
    private static final int CA_DAYS = 3650;
    private static final int DAYS = 365;
    private static final String CA = "ca";
    private static final String SIGNED = "signed";

    /** What a host, an address or the name of a user can consist of, so that it needs no quotes in a certificate. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9:][A-Za-z0-9._@:-]{0,127}");

    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    public Path certificate() {
        return folder.resolve("ca.pem");
    }

    Path key() {
        return folder.resolve("ca-key.pem");
    }

    /** Whether the folder has a CA already. */
    public boolean exists() {
        return Files.exists(certificate()) || Files.exists(key());
    }

    /** Creates the CA. */
    public void create() throws IOException {
        DurableFiles.createFolders(folder);
        Identity made = createCa("Barnabas CA");
        Identity.write(key(), made.keyPem());
        Identity.write(certificate(), made.certificatePem());
    }

    static Identity createCa(String name) throws IOException {
        return withTempStore((tool, store) -> {
            tool.generate(
                    CA, "CN=" + name, CA_DAYS, "-ext", "bc:c=ca:true,pathlen:0", "-ext", "ku:c=keyCertSign,cRLSign");
            return readEntry(tool, CA);
        });
    }

    /** What the certificate of a broker contains. */
    static String[] brokerExtensions(List<String> names) {
        return new String[] {"-ext", "EKU=serverAuth,clientAuth", "-ext", "SAN=" + String.join(",", names)};
    }

    /** What the certificate of a user contains. */
    static String[] userExtensions() {
        return new String[] {"-ext", "EKU=clientAuth"};
    }

    /**
     * Signs the certificate of a broker, for both sides of a connection.
     *
     * @param hosts the names and addresses at which clients and brokers reach it
     * @param brokerName see {@link BrokerCertificates}
     * @return the folder with the certificate and its key
     */
    public Path issueForBroker(int id, List<String> hosts, String brokerName) throws IOException {
        List<String> names = new ArrayList<>();
        for (String host : hosts) {
            names.add((ADDRESS.matcher(requireValid(host)).matches() ? "ip:" : "dns:") + host);
        }
        names.add("dns:" + requireValid(brokerName));
        names.add("dns:broker-" + id + "." + brokerName);
        String name = "broker-" + id;
        sign(name, brokerExtensions(names));
        return folder.resolve(name);
    }

    /** Signs the certificate of a client. Returns the folder with the certificate, its key, and the client's settings. */
    public Path issueForUser(String name) throws IOException {
        Identity user = sign(requireValid(name), userExtensions());
        Path made = folder.resolve(name);
        Identity.write(made.resolve("client.properties"), ClientProperties.create(user, UserFiles.text(certificate())));
        return made;
    }

    /** Throws an {@link IllegalArgumentException} if a certificate cannot have this name or address. */
    public static String requireValid(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "'" + name + "' cannot be in a certificate: use letters, digits and . _ @ : -");
        }
        return name;
    }

    private Identity sign(String name, String[] options) throws IOException {
        Path made = folder.resolve(name);
        if (Files.exists(made)) {
            throw new IllegalArgumentException("'" + made + "' is there already");
        }
        Identity signed = issue("CN=" + name, options);
        DurableFiles.createFolders(made);
        Identity.write(made.resolve("key.pem"), signed.keyPem());
        Identity.write(made.resolve("certificate.pem"), signed.certificatePem());
        return signed;
    }

    /** Creates a key, and signs a certificate for it. */
    Identity issue(String subject, String[] options) throws IOException {
        return withTempStore((tool, store) -> {
            addCaToStore(tool, store);
            List<String> all = new ArrayList<>(List.of("-signer", CA));
            all.addAll(List.of(options));
            tool.generate(SIGNED, subject, DAYS, all.toArray(String[]::new));
            return readEntry(tool, SIGNED);
        });
    }

    /** Signs a certificate for the same key and name. */
    Identity renew(Identity before, String[] options) throws IOException {
        return withTempStore((tool, store) -> {
            char[] password = tool.password().toCharArray();
            store.setKeyEntry(SIGNED, before.key(), password, new Certificate[] {before.certificate()});
            addCaToStore(tool, store);
            Path request = tool.store().resolveSibling("request.pem");
            Path certificate = tool.store().resolveSibling("certificate.pem");
            tool.request(SIGNED, request);
            tool.sign(CA, request, certificate, DAYS, options);
            return new Identity(before.key(), Identity.certificates(certificate).get(0));
        });
    }

    private void addCaToStore(KeyTool tool, KeyStore store) throws IOException, GeneralSecurityException {
        Identity ca = Identity.read(certificate(), key());
        char[] password = tool.password().toCharArray();
        store.setKeyEntry(CA, ca.key(), password, new Certificate[] {ca.certificate()});
        try (var out = Files.newOutputStream(tool.store())) {
            store.store(out, password);
        }
    }

    private static Identity readEntry(KeyTool tool, String alias) throws IOException, GeneralSecurityException {
        char[] password = tool.password().toCharArray();
        KeyStore store = KeyStore.getInstance(tool.store().toFile(), password);
        return new Identity(
                (PrivateKey) Objects.requireNonNull(store.getKey(alias, password)),
                Objects.requireNonNull(store.getCertificate(alias)));
    }

    /** Works with a key store in a folder of its own. */
    private interface Work {
        Identity run(KeyTool tool, KeyStore store) throws IOException, GeneralSecurityException;
    }

    private static Identity withTempStore(Work work) throws IOException {
        Path scratch = Files.createTempDirectory("barnabas-certs");
        byte[] random = new byte[16];
        new SecureRandom().nextBytes(random);
        KeyTool tool = new KeyTool(scratch.resolve("store.p12"), HexFormat.of().formatHex(random));
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, tool.password().toCharArray());
            return work.run(tool, store);
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificate could not be created: " + e.getMessage(), e);
        } finally {
            DurableFiles.deleteTree(scratch);
        }
    }
}
