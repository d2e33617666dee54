package barnabas.sockets;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Computes the signatures of TLS handshakes, and checks passwords. Both take long, so a storm of new connections must
 * not occupy the threads that keep the cluster alive.
 */
public final class LoginTasks {
    private static final int THREADS = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    private static final int WAITING_MAX = 1000;

    /** Rejects a task if too many are waiting. */
    public static final ThreadPoolExecutor POOL = newPool("barnabas-logins-");

    /** The same for replication links. A link that waited behind clients for a second would cost its leaderships. */
    public static final ThreadPoolExecutor LINK_POOL = newPool("barnabas-link-logins-");

    private LoginTasks() {}

    private static ThreadPoolExecutor newPool(String namePrefix) {
        AtomicInteger started = new AtomicInteger();
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                THREADS, THREADS, 10, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX), work -> {
                    Thread thread = new Thread(work, namePrefix + started.incrementAndGet());
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
