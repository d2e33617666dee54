package barnabas.it.cluster;

import barnabas.it.Clients;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;

/** An impatient admin client that sends a request again and again during faults, in a thread of its own. */
final class RepeatedRequest implements AutoCloseable {
    /** Sends the request, waits for its response, and reports it to a history. */
    interface Request {
        void send(Admin admin, int round) throws InterruptedException, ExecutionException;
    }

    private final Thread thread;
    private final AtomicLong failures = new AtomicLong();

    RepeatedRequest(String name, Clients clients, Duration pause, Request request) {
        thread = new Thread(() -> repeat(clients, pause, request), name);
        thread.start();
    }

    private void repeat(Clients clients, Duration pause, Request request) {
        Admin admin = clients.admin(Map.of("request.timeout.ms", 2000, "default.api.timeout.ms", 3000));
        try {
            for (int round = 0; ; round++) {
                try {
                    request.send(admin, round);
                } catch (ExecutionException duringAFault) {
                    failures.incrementAndGet();
                }
                Thread.sleep(pause.toMillis());
            }
        } catch (InterruptedException closed) {
            admin.close(Duration.ZERO);
        }
    }

    long failures() {
        return failures.get();
    }

    /** When this returns, nothing more is reported. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }
}
