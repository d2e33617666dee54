package barnabas.server;

import barnabas.records.BatchBuilder;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a running broker survive the upgrade of its package, which deletes the jars. Java opens a jar only when it first
 * needs it, and can read a deleted file as long as it is open.
 */
final class Libraries {
    private static final Logger LOG = LoggerFactory.getLogger(Libraries.class);

    /** These open their jars anew to unpack native code. */
    private static final List<String> NATIVE_CODECS = List.of("snappy", "lz4", "zstd");

    private static final int BATCH_BYTES = 1024;

    private Libraries() {}

    /** Blocks for a moment. */
    static void keepOpen() {
        try {
            // The search opens each jar for its classes. Resources are read through another cache of open files.
            for (URL manifest : Collections.list(ClassLoader.getSystemResources("META-INF/MANIFEST.MF"))) {
                if (manifest.openConnection() instanceof JarURLConnection jar) {
                    jar.getJarFile();
                }
            }
        } catch (IOException gone) {
            LOG.warn("cannot open the broker's libraries, so restart it after an upgrade: {}", gone.toString());
        }
        NATIVE_CODECS.forEach(Libraries::load);
    }

    private static void load(String codec) {
        try {
            BatchBuilder batch = BatchBuilder.create(codec, BATCH_BYTES, BATCH_BYTES);
            batch.append(0, null, new byte[1], new Header[0]);
            batch.build();
        } catch (RuntimeException | Error unavailable) { // Snappy has an Error of its own
            LOG.debug("codec={} is not available, which its first batch will report", codec, unavailable);
        }
    }
}
