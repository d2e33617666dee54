package barnabas.server;

import barnabas.config.ConfigException;
import barnabas.server.config.NodeConfig;
import ch.qos.logback.classic.LoggerContext;
import com.typesafe.config.ConfigFactory;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.Security;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one broker as a whole process, for {@code barnabas start}. */
public final class Launcher {
    private static final int STOPPED = 0;
    private static final int ENDED_BY_ITSELF = 1;
    private static final int CANNOT_START = 2;

    private static final Duration LAST_LINES_MAX = Duration.ofMillis(100);
    private static final Duration LOGGING_MAX = Duration.ofSeconds(5);

    private static final String ADDRESS_TTL = "networkaddress.cache.ttl";
    private static final String UNKNOWN_TTL = "networkaddress.cache.negative.ttl";
    private static final String JAVAS_UNKNOWN_TTL = "10";

    private Launcher() {}

    /**
     * Loads in the background what every start needs, whatever the configuration says: the default settings of the
     * libraries. If this is called before the command line is read, the broker starts sooner. A failure here happens
     * again where the settings are used, and is reported there.
     */
    public static void prepare() {
        forgetAddressesSoon();
        inBackground("barnabas-defaults", ConfigFactory::defaultReferenceUnresolved);
    }

    /**
     * Shortens the time for which Java remembers addresses. A recreated pod has its old name and a new address. Java
     * remembers an address for 30 s, and for 10 s that a name is unknown, and Akka asks Java each time. Must be called
     * before the first name is resolved. What the user has set stays.
     */
    private static void forgetAddressesSoon() {
        if (Security.getProperty(ADDRESS_TTL) == null && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty(ADDRESS_TTL, "3");
        }
        if (JAVAS_UNKNOWN_TTL.equals(Security.getProperty(UNKNOWN_TTL))) {
            Security.setProperty(UNKNOWN_TTL, "1");
        }
    }

    /**
     * Loads Java's TLS and its certificates. The HTTP server asks for them at the end of the start, even if it does not
     * use them.
     */
    private static void prepareTls() {
        try {
            SSLContext.getDefault();
        } catch (NoSuchAlgorithmException toldByItsUser) {
            return;
        }
    }

    private static Thread inBackground(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /**
     * Starts a broker, prints to {@code out} that it serves clients, and blocks until it has ended. SIGTERM and SIGINT
     * stop the broker cleanly, and the process ends with code 0. So does a broker that is told to leave its cluster.
     *
     * @param configFile overrides the defaults; null for the defaults alone
     * @return the exit code: 2 if the broker cannot start with this configuration; 1 if a later start may succeed, or
     *     if it ended without being stopped. In each case, {@code err} gets a message of one sentence
     */
    public static int run(@Nullable Path configFile, PrintStream out, PrintStream err) {
        // Reading the logging configuration takes as long as reading the broker's. In parallel, both together take half
        // as long.
        Thread logging = inBackground("barnabas-logging", () -> LoggerFactory.getLogger(Launcher.class));
        AtomicReference<@Nullable Node> launched = new AtomicReference<>();
        Thread onSignal = new Thread(() -> stop(launched.get()), "barnabas-stop");
        Runtime.getRuntime().addShutdownHook(onSignal);
        try {
            Consumer<String> warn = warning -> {
                awaitLogging(logging);
                LoggerFactory.getLogger(Launcher.class).warn(warning);
            };
            NodeConfig config = configFile == null ? NodeConfig.development(warn) : NodeConfig.load(configFile, warn);
            // Not earlier: until here all processors have work, and from here on one thread creates the actor system.
            inBackground("barnabas-tls", Launcher::prepareTls);
            Node node = Node.launch(config);
            launched.set(node);
            node.awaitStart();
            out.println("Barnabas started kafka=" + node.kafka() + " management="
                    + (config.tls() == null ? "http://" : "https://") + node.management());
            out.flush();
            inBackground("barnabas-libraries", Libraries::keepOpen);
            ClassArchive.createIfUnused(config.dataDir());
            return await(node, onSignal, err);
        } catch (ConfigException refused) {
            Node node = launched.get();
            if ((node != null && node.leaving().isDone()) || !tryRemoveHook(onSignal)) {
                return STOPPED;
            }
            awaitLogging(logging);
            err.println("barnabas: " + refused.getMessage());
            return refused.isTemporary() ? ENDED_BY_ITSELF : CANNOT_START;
        }
    }

    /** If a process logs or ends while logging is being set up, the logging library prints long messages. */
    private static void awaitLogging(Thread logging) {
        join(logging, LOGGING_MAX);
    }

    /** Writes the lines that are still queued. */
    private static void stopLogging() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logback) {
            logback.stop();
        }
    }

    private static void join(Thread thread, Duration atMost) {
        try {
            thread.join(atMost.toMillis());
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Removes the shutdown hook, which would end the process with code 0, and leaves one for the log. Returns false if a
     * signal is already ending the process.
     */
    private static boolean tryRemoveHook(Thread onSignal) {
        try {
            boolean isRemoved = Runtime.getRuntime().removeShutdownHook(onSignal);
            Runtime.getRuntime().addShutdownHook(new Thread(Launcher::stopLogging, "barnabas-logging"));
            return isRemoved;
        } catch (IllegalStateException signalled) {
            return false;
        }
    }

    /**
     * Returns when the broker has ended by itself, or begins to leave. After a signal, {@code onSignal} ends the process.
     * For a broker that leaves, the caller's exit runs this hook too, so the same time limit holds (rule F8).
     */
    static int await(Node node, Thread onSignal, PrintStream err) {
        CompletableFuture.anyOf(node.terminated().toCompletableFuture(), node.leaving())
                .handle((done, cause) -> done)
                .join();
        if (node.leaving().isDone() || !tryRemoveHook(onSignal)) {
            return STOPPED;
        }
        err.println("barnabas: the broker has ended by itself; its log says why");
        return ENDED_BY_ITSELF;
    }

    /**
     * Stops the broker, and ends the process with code 0. Otherwise the exit code would be that of the signal, although
     * the broker did what it was asked to do. The process ends in time even if a disk does not respond.
     *
     * @param node null if nothing was opened yet
     */
    private static void stop(@Nullable Node node) {
        if (node != null) {
            join(
                    inBackground("barnabas-stopping", () -> stopAndLog(node)),
                    node.stopTimes().process());
            join(inBackground("barnabas-logging", Launcher::stopLogging), LAST_LINES_MAX);
        }
        Runtime.getRuntime().halt(STOPPED);
    }

    private static void stopAndLog(Node node) {
        Logger log = LoggerFactory.getLogger(Launcher.class);
        log.info("the broker stops");
        node.stop();
        log.info("the broker has stopped");
    }
}
