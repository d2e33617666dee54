package barnabas.released;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

/** An actor system that serializes messages and sends them as a broker does, without a broker in it. */
final class Peer {
    /** The settings in {@code application.conf} below {@code barnabas}. */
    static final Config SETTINGS =
            ConfigFactory.parseResources("application.conf").resolve().getConfig("barnabas");

    private Peer() {}

    static ActorSystem<Void> start() {
        Config own = ConfigFactory.parseString("""
                akka {
                  actor.default-dispatcher.thread-pool-executor.fixed-pool-size = 2
                  remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                  loglevel = OFF
                }
                """);
        return ActorSystem.create(
                Behaviors.empty(),
                "barnabas",
                own.withFallback(SETTINGS.withOnlyPath("akka"))
                        .withFallback(ConfigFactory.defaultReference())
                        .resolve());
    }
}
