package barnabas.server.config;

import barnabas.config.ConfigException;
import barnabas.input.SavedText;
import barnabas.input.UserFiles;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses a broker's configuration file, and the files that it includes, as {@link SavedText}. */
final class ConfigFile {
    private ConfigFile() {}

    /** Throws our {@link ConfigException} if the file cannot be read, and that of HOCON for its syntax. */
    static Config parse(Path file) {
        byte[] content = read(file);
        KafkaProperties.explain(content).ifPresent(instead -> {
            throw new ConfigException("cannot use '" + file + "': " + instead);
        });
        return parse(file, content);
    }

    private static byte[] read(Path file) {
        try {
            return UserFiles.bytes(file);
        } catch (IOException unreadable) {
            throw new ConfigException("the configuration file " + unreadable.getMessage(), unreadable);
        }
    }

    private static Config parse(Path file, byte[] content) {
        return ConfigFactory.parseString(
                SavedText.of(content).text(),
                ConfigParseOptions.defaults()
                        .setSyntaxFromFilename(file.toString())
                        .setOriginDescription(file.toString())
                        .setIncluder(new Includer(file, null)));
    }

    /**
     * The values with bytes that are not UTF-8, one sentence each. In comments, such bytes do no harm.
     *
     * @param resolved a configuration without references
     */
    static List<String> warnings(Config resolved) {
        return resolved.entrySet().stream()
                .filter(entry -> (entry.getKey() + entry.getValue().unwrapped()).indexOf(SavedText.UNKNOWN) >= 0)
                .map(entry -> entry.getKey() + " ("
                        + entry.getValue().origin().description()
                        + ") has a character that is not UTF-8, and so another value than it"
                        + " shows: save the file as UTF-8")
                .sorted()
                .toList();
    }

    /** @param others HOCON's own includer, for what is no file */
    private record Includer(Path including, @Nullable ConfigIncluder others)
            implements ConfigIncluder, ConfigIncluderFile {
        @Override
        public ConfigIncluder withFallback(ConfigIncluder fallback) {
            return others == null ? new Includer(including, fallback) : this;
        }

        @Override
        public ConfigObject include(ConfigIncludeContext context, String name) {
            ConfigObject found = find(including.resolveSibling(name));
            return found == null ? Objects.requireNonNull(others).include(context, name) : found;
        }

        @Override
        public ConfigObject includeFile(ConfigIncludeContext context, File file) {
            ConfigObject found = find(file.toPath());
            return found == null
                    ? ((ConfigIncluderFile) Objects.requireNonNull(others)).includeFile(context, file)
                    : found;
        }

        /** As in HOCON, a name without an ending means all files with the usual ones. Null if there is none. */
        private static @Nullable ConfigObject find(Path named) {
            return Stream.of("", ".conf", ".json", ".properties")
                    .map(ending -> Path.of(named + ending))
                    .filter(Files::isRegularFile)
                    .map(file -> parse(file, read(file)).root())
                    .reduce(ConfigObject::withFallback)
                    .orElse(null);
        }
    }
}
