package barnabas.access.oauth;

import barnabas.input.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads the keys of an OAuth provider from a file or over HTTP. */
final class JwksSource implements JwksCache.Source {
    static final Duration TIME_MAX = Duration.ofSeconds(5);

    static final int BYTES_MAX = 1 << 20;

    private final URI url;
    private final Duration timeMax;

    /** @param timeMax limit of the whole request */
    JwksSource(URI url, Duration timeMax) {
        this.url = url;
        this.timeMax = timeMax;
    }

    @Override
    public Jwks read() throws IOException {
        try {
            return Jwks.parse(SavedText.of(isFile() ? readFile() : get()).text());
        } catch (IllegalArgumentException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    private boolean isFile() {
        return "file".equalsIgnoreCase(url.getScheme());
    }

    private byte[] readFile() throws IOException {
        try (InputStream in = Files.newInputStream(Path.of(url))) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw LimitedBody.tooLong(BYTES_MAX);
            }
            return bytes;
        }
    }

    private byte[] get() throws IOException {
        // Its threads end soon after the request. With a redirect, somebody other than the configured provider could
        // name the keys.
        HttpClient client = HttpClient.newBuilder()
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(timeMax)
                .build();
        HttpRequest request = HttpRequest.newBuilder(url)
                .header("Accept", "application/jwk-set+json, application/json")
                .build();
        CompletableFuture<HttpResponse<byte[]>> answer = client.sendAsync(request, head -> new LimitedBody(BYTES_MAX));
        try {
            HttpResponse<byte[]> response = answer.get(timeMax.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() != 200) {
                throw new IOException("the response has status=" + response.statusCode());
            }
            return response.body();
        } catch (TimeoutException late) {
            throw new IOException("there was no complete response within " + timeMax.toMillis() + " ms", late);
        } catch (ExecutionException failed) {
            throw new IOException(String.valueOf(failed.getCause()), failed);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", hurried);
        } finally {
            answer.cancel(true);
        }
    }

    @Override
    public String toString() {
        return url.toString();
    }
}
