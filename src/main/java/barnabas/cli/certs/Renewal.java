package barnabas.cli.certs;

import barnabas.input.UserFiles;
import barnabas.log.file.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Renews the certificates that an {@link Authority} has signed, and replaces its CA. {@link #renew} keeps the key, so
 * that each broker needs only one new file, which is valid at every moment.
 *
 * <p>one CA --{@link #addCa}--> two, of which the new one signs --{@link #removeOldCa}--> one CA
 */
public record Renewal(Authority authority) {
    private static final int DNS_NAME = 2;
    private static final int ADDRESS = 7;

    /** The names of all brokers and users that have a certificate. */
    public List<String> names() throws IOException {
        try (Stream<Path> all = Files.list(authority.folder())) {
            return all.filter(folder -> Files.exists(folder.resolve("certificate.pem")))
                    .map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    /** Signs the certificate again, for another year. */
    public void renew(String name) throws IOException {
        Path folder = folder(name);
        Identity renewed = authority.renew(identity(folder), options(identity(folder)));
        replace(folder.resolve("certificate.pem"), renewed.certificatePem());
        updateClient(folder);
    }

    /** The same with a new key. The former certificate stays valid as long as its CA is trusted. */
    public void renewWithNewKey(String name) throws IOException {
        Path folder = folder(name);
        Identity before = identity(folder);
        String subject = ((X509Certificate) before.certificate())
                .getSubjectX500Principal()
                .getName();
        Identity renewed = authority.issue(subject, options(before));
        replace(folder.resolve("key.pem"), renewed.keyPem());
        replace(folder.resolve("certificate.pem"), renewed.certificatePem());
        updateClient(folder);
    }

    private Path folder(String name) {
        Path folder = authority.folder().resolve(name);
        if (!Files.exists(folder.resolve("certificate.pem"))) {
            throw new IllegalArgumentException("there is no certificate in '" + folder + "'");
        }
        return folder;
    }

    private static Identity identity(Path folder) throws IOException {
        return Identity.read(folder.resolve("certificate.pem"), folder.resolve("key.pem"));
    }

    /** The new certificate contains the same names as the old one. */
    private static String[] options(Identity of) throws IOException {
        List<String> names = new ArrayList<>();
        try {
            Collection<List<?>> all = ((X509Certificate) of.certificate()).getSubjectAlternativeNames();
            for (List<?> name : all == null ? List.<List<?>>of() : all) {
                if (name.get(0).equals(DNS_NAME)) {
                    names.add("dns:" + name.get(1));
                } else if (name.get(0).equals(ADDRESS)) {
                    names.add("ip:" + name.get(1));
                }
            }
        } catch (GeneralSecurityException damaged) {
            throw new IOException(damaged);
        }
        return names.isEmpty() ? Authority.userExtensions() : Authority.brokerExtensions(names);
    }

    /** The CAs in {@code ca.pem}, the newest first. */
    private List<Certificate> authorities() throws IOException {
        return Identity.certificates(authority.certificate());
    }

    /** Creates another CA, which signs from now on. Both are trusted. */
    public void addCa(LocalDate today) throws IOException {
        if (authorities().size() > 1) {
            throw new IllegalArgumentException("'" + authority.certificate() + "' has two CAs already");
        }
        Identity added = Authority.createCa("Barnabas CA of " + today);
        String trusted = added.certificatePem() + UserFiles.text(authority.certificate());
        replace(authority.key(), added.keyPem());
        replace(authority.certificate(), trusted);
        updateClients();
    }

    /** Trusts only the newest CA. */
    public void removeOldCa() throws IOException {
        Certificate newest = authorities().get(0);
        if (authorities().size() == 1) {
            throw new IllegalArgumentException("'" + authority.certificate() + "' has only one CA");
        }
        for (String name : names()) {
            if (!isSigned(identity(folder(name)).certificate(), newest)) {
                throw new IllegalArgumentException("the certificate of '" + name + "' is from the old CA");
            }
        }
        replace(authority.certificate(), Identity.pem(newest));
        updateClients();
    }

    private static boolean isSigned(Certificate certificate, Certificate by) {
        try {
            certificate.verify(by.getPublicKey());
            return true;
        } catch (GeneralSecurityException another) {
            return false;
        }
    }

    private void updateClients() throws IOException {
        for (String name : names()) {
            updateClient(folder(name));
        }
    }

    private void updateClient(Path folder) throws IOException {
        Path settings = folder.resolve("client.properties");
        if (Files.exists(settings)) {
            String trusted = UserFiles.text(authority.certificate());
            replace(settings, ClientProperties.update(UserFiles.text(settings), identity(folder), trusted));
        }
    }

    private static void replace(Path file, String content) throws IOException {
        DurableFiles.replace(file, ByteBuffer.wrap(content.getBytes(StandardCharsets.UTF_8)));
    }
}
