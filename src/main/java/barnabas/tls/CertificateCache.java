package barnabas.tls;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the certificates of a broker's ports. Ports with the same files share one instance. */
public final class CertificateCache {
    private final Map<CertificateFiles, LiveCertificates> read = new HashMap<>();

    /**
     * Reads the files, unless another port has done so.
     *
     * @throws IllegalArgumentException if a file cannot be used; the message says which one, and why
     */
    public LiveCertificates read(CertificateFiles files) {
        return read.computeIfAbsent(files, missing -> new LiveCertificates(missing, this::all));
    }

    /** Everything that was read. */
    public List<LiveCertificates> all() {
        return List.copyOf(read.values());
    }
}
