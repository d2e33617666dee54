package barnabas.tls;

import barnabas.tls.UnusableFile.Part;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The files with a port's certificate, and with the CAs that sign those of its clients. Each is PEM, DER or a key
 * store.
 *
 * @param certificate the port's own certificate and the intermediate ones, in any order
 * @param key null if it is in the same file as the certificate
 * @param password of the key or of the key store; empty if there is none
 * @param ca null for the CAs that Java trusts
 * @param caPassword empty if there is none
 */
public record CertificateFiles(
        Path certificate,
        @Nullable Path key,
        String password,
        @Nullable Path ca,
        String caPassword) {

    /** Changes if the content of a file changes. Times of files say less: Kubernetes replaces a symbolic link. */
    String fingerprint() {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(KeyFile.read(certificate, Part.CERTIFICATE).content());
            if (key != null) {
                digest.update(KeyFile.read(key, Part.KEY).content());
            }
            if (ca != null) {
                digest.update(KeyFile.read(ca, Part.CA).content());
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (GeneralSecurityException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }

    /** Contains no secrets. */
    @Override
    public String toString() {
        return "CertificateFiles[certificate=" + certificate + ", ca=" + ca + "]";
    }
}
