package barnabas.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files with a port's certificate, and with the CAs that sign those of its clients. Each is PEM, or a key store if
 * its name ends with {@code .p12}, {@code .pfx} or {@code .jks}.
 *
 * @param certificate the port's own certificate first, then the intermediate ones
 * @param key in PKCS#8; null if it is in the same file as the certificate
 * @param password of the key or of the key store; empty if there is none
 * @param ca null for the CAs that Java trusts
 * @param caPassword empty if there is none
 */
public record CertificateFiles(
        Path certificate, @Nullable Path key, String password, @Nullable Path ca, String caPassword) {

    /** {@code PKCS12}, {@code JKS} or {@code PEM}. */
    public static String type(String file) {
        String name = file.toLowerCase(Locale.ROOT);
        return name.endsWith(".p12") || name.endsWith(".pfx") ? "PKCS12" : name.endsWith(".jks") ? "JKS" : "PEM";
    }

    /** Changes if the content of a file changes. Times of files say less: Kubernetes replaces a symbolic link. */
    String fingerprint() throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (Path file :
                    Stream.of(certificate, key, ca).filter(Objects::nonNull).toList()) {
                digest.update(Files.readAllBytes(file));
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
