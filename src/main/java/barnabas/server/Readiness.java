package barnabas.server;

import barnabas.access.oauth.BearerTokens;
import barnabas.broker.ClusterView;
import org.jspecify.annotations.Nullable;

/** Decides what {@code /ready} answers. Thread-safe. */
final class Readiness {
    private final ClusterView cluster;
    private final @Nullable BearerTokens tokens;
    private volatile boolean isServing;
    private @Nullable CatchUp catchUp;

    Readiness(BrokerCore core) {
        this.cluster = core.cluster();
        this.tokens = core.config().security().tokens();
    }

    /** Sets whether the broker serves its clients. */
    void setServing(boolean now) {
        isServing = now;
    }

    boolean isReady() {
        return isServing && (tokens == null || tokens.hasKeys()) && catchUp().isDone();
    }

    /** Created at the first call after the broker serves clients, because its time limits begin there. */
    private synchronized CatchUp catchUp() {
        if (catchUp == null) {
            catchUp = new CatchUp(cluster.self(), cluster::image, cluster.leaders(), System::nanoTime);
        }
        return catchUp;
    }
}
