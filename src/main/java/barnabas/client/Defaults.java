package barnabas.client;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

/** Supplies the keys that a program's own section of settings leaves out. */
final class Defaults {
    static final String CONNECTION = "barnabas.client.connection";

    private static final Config REFERENCE = ConfigFactory.defaultReference(Defaults.class.getClassLoader());

    private Defaults() {}

    /** A section of {@code reference.conf}. */
    static Config reference(String path) {
        return REFERENCE.getConfig(path);
    }

    /** A section of the application's configuration, as {@link ConfigFactory#load()} finds it. */
    static Config loaded(String path) {
        // The thread's class loader does not always see this library.
        return ConfigFactory.load().withFallback(REFERENCE).getConfig(path);
    }

    /**
     * Adds the keys that are younger than the program that wrote the section. Its {@code kafka-clients} stay as they
     * are: a property that the program left out has Kafka's default.
     */
    static Config withMissingKeys(Config section, String path) {
        return section.withFallback(reference(path).withoutPath("kafka-clients"));
    }
}
