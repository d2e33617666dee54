package barnabas.cluster;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.ConnectionContext;
import akka.http.javadsl.Http;
import akka.http.javadsl.HttpsConnectionContext;
import akka.management.cluster.bootstrap.ClusterBootstrap;
import org.jspecify.annotations.Nullable;

/**
 * Starts Akka's Cluster Bootstrap, which looks for other brokers (rule F1). It is a class of its own so that a broker
 * without other seeds can join without loading Cluster Bootstrap.
 */
final class Bootstrap {
    private Bootstrap() {}

    /**
     * Must not be called before the management port answers other brokers.
     *
     * @param tls for connections to other brokers' management ports. Either all brokers use TLS there, or none
     */
    static void begin(ActorSystem<?> system, @Nullable HttpsConnectionContext tls) {
        Http.get(system).setDefaultClientHttpsContext(tls == null ? plaintextContext() : tls);
        ClusterBootstrap.get(system).start();
    }

    /**
     * The client settings for contact points without TLS. Otherwise each client would read all trusted certificates, in
     * vain.
     */
    private static HttpsConnectionContext plaintextContext() {
        return ConnectionContext.httpsClient((host, port) -> {
            throw new IllegalStateException("contact point=" + host + ":" + port + " is not contacted over TLS");
        });
    }
}
