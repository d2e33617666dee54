package barnabas.it.streams;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import barnabas.client.Consumer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

/** The library that these classes were compiled against: our client or Alpakka Kafka. */
public final class Library {
    private Library() {}

    public static boolean isAlpakka() {
        return Consumer.class.getName().startsWith("akka.");
    }

    /**
     * The configuration of an actor system that logs only warnings.
     *
     * @param settings below {@code barnabas.client} or {@code akka.kafka}, such as {@code consumer.stop-timeout = 1s}
     */
    public static Config config(String settings) {
        return ConfigFactory.parseString(settings)
                .atPath(isAlpakka() ? "akka.kafka" : "barnabas.client")
                .withFallback(ConfigFactory.parseString("akka.loglevel = WARNING"))
                .withFallback(ConfigFactory.load("reference.conf"));
    }

    /** Like {@link NotOnAlpakka}, for some cases of a parameterized or dynamic test, or for the rest of a test. */
    public static void notOnAlpakka(String reason) {
        assumeFalse(isAlpakka(), reason);
    }
}
