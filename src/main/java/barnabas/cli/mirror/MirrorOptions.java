package barnabas.cli.mirror;

import barnabas.cli.common.CommandFailure;
import barnabas.config.ByteSizes;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What a mirror copies, and how fast. */
final class MirrorOptions {
    private static final String NO_LIMIT = "none";

    @Option(names = "--topics", paramLabel = "REGEX", description = "The topics to copy. It must match the whole name")
    private @Nullable String topics;

    @Option(names = "--exclude", paramLabel = "REGEX", description = "Topics among them to leave out")
    private @Nullable String exclude;

    @Option(
            names = "--throttle",
            paramLabel = "BYTES",
            description =
                    "How much each broker fetches per second at most, such as 50MB. 0 pauses the mirror, and none lifts the limit")
    private @Nullable String throttle;

    /** The fields of the request, for the options that were given. */
    Map<String, @Nullable Object> fields() {
        Map<String, @Nullable Object> fields = new HashMap<>();
        if (topics != null) {
            fields.put("topics", topics);
        }
        if (exclude != null) {
            fields.put("exclude", exclude);
        }
        if (throttle != null) {
            fields.put("throttle", throttle.equals(NO_LIMIT) ? null : (Long) bytes(throttle));
        }
        return fields;
    }

    private static long bytes(String size) {
        try {
            return ByteSizes.read(ConfigValueFactory.fromAnyRef(size).atKey("size"), "size");
        } catch (ConfigException invalid) {
            throw CommandFailure.usage("--throttle '" + size + "' is not a size such as 50MB, 0 or none.");
        }
    }
}
