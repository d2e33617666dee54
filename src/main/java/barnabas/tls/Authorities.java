package barnabas.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.X509TrustManager;

/** The CAs of a server to which the broker connects without a certificate of its own. */
public final class Authorities {
    private Authorities() {}

    /** Reads a file once. Throws {@link UnusableFile}. */
    public static X509TrustManager read(Path file) {
        try {
            return Certificates.trusted(KeyStores.loadTrustStore(file, ""));
        } catch (GeneralSecurityException unusable) {
            throw new UnusableFile(UnusableFile.Part.CA, "'" + file + "' cannot be used: " + unusable.getMessage());
        }
    }
}
