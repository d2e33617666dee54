package barnabas.store;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;

/** One request of a {@link StallWatchingClient}. A timer aborts it when its thread has waited too long for a byte. */
final class WatchedRequest implements ExecutableHttpRequest {
    /** The request was aborted, because it made no progress. */
    static final class StalledException extends IOException {
        private static final long serialVersionUID = 1L;

        StalledException(Duration timeout) {
            super("no byte has passed for " + timeout.toSeconds() + " s");
        }
    }

    private interface Step<T> {
        T run() throws IOException;
    }

    private final ExecutableHttpRequest request;
    private final StallTimeout timeoutOfKind;
    private final Duration timeout;
    private volatile long progressNanos;
    private volatile boolean hasStalled;
    private boolean isWaiting;
    private boolean hasTimer;

    WatchedRequest(SdkHttpClient http, HttpExecuteRequest original, StallTimeout timeoutOfKind) {
        this.timeoutOfKind = timeoutOfKind;
        this.timeout = timeoutOfKind.current();
        HttpExecuteRequest.Builder watched = HttpExecuteRequest.builder().request(original.httpRequest());
        original.metricCollector().ifPresent(watched::metricCollector);
        original.contentStreamProvider()
                .ifPresent(content -> watched.contentStreamProvider(
                        () -> new ProgressStream(content.newStream(), () -> progressNanos = System.nanoTime())));
        this.request = http.prepareRequest(watched.build());
    }

    @Override
    public HttpExecuteResponse call() throws IOException {
        HttpExecuteResponse response = watch(request::call);
        return HttpExecuteResponse.builder()
                .response(response.httpResponse())
                .responseBody(response.responseBody()
                        .map(body -> AbortableInputStream.create(new Body(body), body))
                        .orElse(null))
                .build();
    }

    @Override
    public void abort() {
        request.abort();
    }

    private final class Body extends FilterInputStream {
        Body(InputStream bytes) {
            super(bytes);
        }

        @Override
        public int read() throws IOException {
            return watch(() -> in.read());
        }

        @Override
        public int read(byte[] into, int at, int length) throws IOException {
            return watch(() -> in.read(into, at, length));
        }

        /** The client reads the rest first, so that it can use the connection again. */
        @Override
        public void close() throws IOException {
            watch(() -> {
                in.close();
                return true;
            });
        }
    }

    private <T> T watch(Step<T> step) throws IOException {
        beginWait();
        try {
            return step.run();
        } catch (IOException | RuntimeException failed) {
            if (hasStalled) {
                throw new StalledException(timeout);
            }
            throw failed;
        } finally {
            endWait();
        }
    }

    private synchronized void beginWait() {
        progressNanos = System.nanoTime();
        isWaiting = true;
        if (!hasTimer) {
            checkAfter(timeout.toNanos());
        }
    }

    private synchronized void endWait() {
        isWaiting = false;
    }

    private void checkAfter(long nanos) {
        hasTimer = true;
        CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run)
                .execute(this::check);
    }

    private synchronized void check() {
        hasTimer = false;
        long leftNanos = timeout.toNanos() - (System.nanoTime() - progressNanos);
        if (isWaiting && leftNanos > 0) {
            checkAfter(leftNanos);
        } else if (isWaiting) {
            hasStalled = true;
            timeoutOfKind.onExceeded(timeout);
            // Closing a connection can block, and all timers of the process share this thread.
            Thread closer = new Thread(request::abort, "barnabas-store-abort");
            closer.setDaemon(true);
            closer.start();
        }
    }
}
