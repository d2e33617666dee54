package barnabas.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads sizes such as {@code 10MB} or {@code 64 KiB}. HOCON knows each unit in one spelling only, and refuses "KB". */
public final class ByteSizes {
    private static final Pattern SIZE = Pattern.compile("(?i)\\s*([-0-9.]+)\\s*([kmgt])(i?)b\\s*");

    private ByteSizes() {}

    /** Throws the exceptions of {@link Config#getBytes}. */
    public static long read(Config config, String path) {
        Matcher size = SIZE.matcher(String.valueOf(config.getValue(path).unwrapped()));
        if (!size.matches()) {
            return config.getBytes(path);
        }
        String prefix = size.group(2).toUpperCase(Locale.ROOT);
        String unit = size.group(3).isEmpty() ? prefix.replace('K', 'k') + "B" : prefix + "iB";
        return config.withValue(
                        path,
                        ConfigValueFactory.fromAnyRef(size.group(1) + unit)
                                .withOrigin(config.getValue(path).origin()))
                .getBytes(path);
    }
}
