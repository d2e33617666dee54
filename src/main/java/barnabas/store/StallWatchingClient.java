package barnabas.store;

import java.time.Duration;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.utils.AttributeMap;

/**
 * An HTTP client that ends a request when it makes no progress, however long it takes in all (rule U22). The SDK can
 * only limit the whole time, and the timeout of a socket does not end a write.
 */
final class StallWatchingClient implements SdkHttpClient {
    /** The SDK closes only a client that it has built itself. */
    record Factory(SdkHttpClient.Builder<?> http) implements SdkHttpClient.Builder<Factory> {
        @Override
        public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
            return new StallWatchingClient(http.buildWithDefaults(defaults));
        }
    }

    private final SdkHttpClient http;

    /** An upload shows no progress while the socket's buffer empties, which has several megabytes. */
    private final StallTimeout uploads = new StallTimeout(Duration.ofSeconds(8), System::nanoTime);

    /** A bucket can take long to pass over delete markers. */
    private final StallTimeout listings = new StallTimeout(Duration.ofSeconds(2), System::nanoTime);

    private final StallTimeout others = new StallTimeout(Duration.ofSeconds(2), System::nanoTime);

    private StallWatchingClient(SdkHttpClient http) {
        this.http = http;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new WatchedRequest(http, request, timeoutOf(request.httpRequest()));
    }

    private StallTimeout timeoutOf(SdkHttpRequest request) {
        if (request.method() == SdkHttpMethod.PUT) {
            return uploads;
        }
        return request.firstMatchingRawQueryParameter("list-type").isPresent() ? listings : others;
    }

    @Override
    public String clientName() {
        return http.clientName();
    }

    @Override
    public void close() {
        http.close();
    }
}
