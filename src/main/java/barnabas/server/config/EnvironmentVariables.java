package barnabas.server.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the references to environment variables in configurations. If a value is wrong, the error message names the
 * variable that it comes from.
 *
 * @param defaulted variables to which the default configuration refers. Compose files and shells pass on unset
 *     variables as empty texts, so these count as unset if they are empty
 */
record EnvironmentVariables(Map<String, String> values, Set<String> defaulted) implements ConfigResolver {
    /** Combines {@code given} with {@code defaults}, and replaces the references to variables. */
    static Config resolve(Config given, Config defaults, Map<String, String> values) {
        Set<String> defaulted = values.containsValue("") ? references(defaults) : Set.of();
        return given.withFallback(defaults)
                .resolve(ConfigResolveOptions.noSystem().appendResolver(new EnvironmentVariables(values, defaulted)));
    }

    /** The variables to which a configuration refers. */
    static Set<String> references(Config config) {
        Set<String> names = new HashSet<>();
        config.resolve(ConfigResolveOptions.noSystem().setAllowUnresolved(true).appendResolver(new ConfigResolver() {
            @Override
            public @Nullable ConfigValue lookup(String path) {
                names.add(path);
                return null;
            }

            @Override
            public ConfigResolver withFallback(ConfigResolver fallback) {
                return this;
            }
        }));
        return names;
    }

    @Override
    public @Nullable ConfigValue lookup(String path) {
        String value = values.get(path);
        if (value == null || (value.isEmpty() && defaulted.contains(path))) {
            return null;
        }
        String variable = "environment variable " + path;
        boolean isHidden = isSecret(path) || value.contains("@"); // as in a URL with a password
        return ConfigValueFactory.fromAnyRef(value, isHidden ? variable : variable + "='" + value + "'");
    }

    private static boolean isSecret(String name) {
        return name.contains("PASSWORD") || name.contains("SECRET") || name.contains("TOKEN");
    }

    @Override
    public ConfigResolver withFallback(ConfigResolver fallback) {
        return this;
    }
}
