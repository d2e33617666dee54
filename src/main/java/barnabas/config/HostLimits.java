package barnabas.config;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;

/** Reads a list of {@code host:count}, in which a host is a name or an address of IPv4 or IPv6. */
final class HostLimits {
    private static final Pattern ENTRY =
            Pattern.compile("\\s*([0-9a-zA-Z%._:-]+|\\[[0-9a-zA-Z%._:-]+])\\s*:\\s*(\\d{1,9})\\s*");

    private HostLimits() {}

    /** @throws ConfigException if the text is no such list */
    static Map<String, Integer> parse(String setting, String text) {
        Map<String, Integer> limits = new LinkedHashMap<>();
        for (String entry : text.isBlank() ? new String[0] : text.split(",")) {
            Matcher parts = ENTRY.matcher(entry);
            if (!parts.matches()) {
                throw new ConfigException(setting, text, "'" + entry + "' is not host:count, such as 10.0.0.7:100");
            }
            limits.put(parts.group(1), Integer.valueOf(parts.group(2)));
        }
        return limits;
    }
}
