package barnabas.tls;

import barnabas.tls.UnusableFile.Part;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns {@link CertificateFiles} into the key stores that Java's TLS needs. Throws {@link UnusableFile}. */
final class KeyStores {
    private KeyStores() {}

    /** The port's keys with their chains. The keys have the password of the files. */
    static KeyStore loadKeyStore(CertificateFiles files) throws GeneralSecurityException {
        KeyFile certificates = KeyFile.read(files.certificate(), Part.CERTIFICATE);
        if (certificates.isStore()) {
            return withKeys(certificates, files.password());
        }
        List<X509Certificate> all = certificates.certificates();
        KeyFile keyFile = files.key() == null ? certificates : KeyFile.read(files.key(), Part.KEY);
        if (keyFile.isStore()) {
            throw keyFile.unusable("is a key store: name it as the certificate, and leave out the key");
        }
        byte[] der = PrivateKeys.read(keyFile, files.password());
        for (X509Certificate leaf : all) {
            Optional<PrivateKey> key = PrivateKeys.of(der, leaf);
            if (key.isPresent()) {
                KeyStore store = empty();
                store.setKeyEntry("own", key.get(), files.password().toCharArray(), chain(leaf, all));
                return store;
            }
        }
        throw keyFile.unusable(Part.KEY, "is not the key of a certificate in '" + files.certificate() + "'");
    }

    /** A JKS can have one password for itself and another for its key. Only that of the key is needed. */
    private static KeyStore withKeys(KeyFile file, String password) throws GeneralSecurityException {
        KeyStore store = file.store(file.isOpenStore() ? null : password, Part.PASSWORD);
        boolean hasKey = false;
        for (String alias : Collections.list(store.aliases())) {
            try {
                hasKey |= store.getKey(alias, password.toCharArray()) instanceof PrivateKey;
            } catch (UnrecoverableKeyException wrong) {
                throw file.unusable(
                        Part.PASSWORD,
                        "has the key '" + alias
                                + "' with another password: give that of the key, not that of the store");
            }
        }
        if (!hasKey) {
            throw file.unusable("is a key store without a private key, such as a trust store");
        }
        return store;
    }

    /** The leaf, then the issuer of each, in whatever order the file has them. */
    private static X509Certificate[] chain(X509Certificate leaf, List<X509Certificate> all) {
        List<X509Certificate> chain = new ArrayList<>();
        Optional<X509Certificate> next = Optional.of(leaf);
        while (next.isPresent()) {
            X509Certificate last = next.get();
            chain.add(last);
            next = all.stream()
                    .filter(each -> !chain.contains(each)
                            && each.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
                    .findFirst();
        }
        return chain.toArray(X509Certificate[]::new);
    }

    /** Null for the CAs that Java trusts. */
    static @Nullable KeyStore loadTrustStore(@Nullable Path ca, String password) throws GeneralSecurityException {
        if (ca == null) {
            return null;
        }
        KeyFile file = KeyFile.read(ca, Part.CA);
        if (file.isStore()) {
            return file.store(file.isOpenStore() && password.isEmpty() ? null : password, Part.CA_PASSWORD);
        }
        KeyStore store = empty();
        for (X509Certificate authority : file.certificates()) {
            store.setCertificateEntry("ca-" + store.size(), authority);
        }
        return store;
    }

    /** It stays in memory. A PKCS12 would spend a tenth of a second on protecting its key. */
    private static KeyStore empty() throws GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        try {
            store.load(null, null);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return store;
    }
}
