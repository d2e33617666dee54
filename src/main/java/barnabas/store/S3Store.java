package barnabas.store;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/** A bucket as a store. A request that stalls is ended, and a transient failure is repeated twice (rule U22). */
final class S3Store implements ObjectStore {
    /** So a single 503 is no outage. Brokers and commands try again later in any case. */
    private static final int ATTEMPTS = 3;

    private static final long FIRST_PAUSE_MS = 100;
    private static final int RANGE_NOT_SATISFIABLE = 416;

    private interface Request<T, E extends IOException> {
        T send(S3Client client) throws E;
    }

    private final StoreLocation.Bucket bucket;
    private @Nullable S3Client client;
    private boolean closed;

    S3Store(StoreLocation.Bucket bucket) {
        this.bucket = bucket;
    }

    /** Each attempt computes the MD5 anew. So a content that fails while it is sent throws its own exception next. */
    @Override
    public void put(String key, Content content) throws IOException {
        send("written", "s3:PutObject", s3 -> {
            try (OpenedContent opened = new OpenedContent(content);
                    InputStream bytes = content.open()) {
                String md5 = Md5Utils.md5AsBase64(bytes);
                return s3.putObject(
                        put -> encrypted(put)
                                .bucket(bucket.name())
                                .key(bucket.prefix() + key)
                                .contentMD5(md5),
                        RequestBody.fromContentProvider(
                                opened::newStream, content.sizeBytes(), "application/octet-stream"));
            }
        });
    }

    private PutObjectRequest.Builder encrypted(PutObjectRequest.Builder put) {
        StoreLocation.Encryption encryption = bucket.encryption();
        return encryption == null
                ? put
                : put.serverSideEncryption(encryption.algorithm()).ssekmsKeyId(encryption.kmsKey());
    }

    /** The SDK may open a content several times, and leaves the closing to us. */
    private static final class OpenedContent implements Closeable {
        private final Content content;
        private final List<InputStream> streams = new ArrayList<>();

        OpenedContent(Content content) {
            this.content = content;
        }

        InputStream newStream() {
            try {
                InputStream stream = content.open();
                streams.add(stream);
                return stream;
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }

        @Override
        public void close() throws IOException {
            for (InputStream stream : streams) {
                stream.close();
            }
        }
    }

    @Override
    public ByteBuffer get(String key, long position, int length) throws IOException {
        return send("read", "s3:GetObject", s3 -> {
            try {
                return s3.getObject(
                        get -> get.bucket(bucket.name())
                                .key(bucket.prefix() + key)
                                .range("bytes=" + position + "-" + (position + length - 1)),
                        (response, body) -> readRange(response, body, position, length));
            } catch (NoSuchKeyException missing) {
                throw new MissingObjectException(key);
            } catch (S3Exception refused) {
                if (refused.statusCode() == RANGE_NOT_SATISFIABLE) {
                    return ByteBuffer.allocate(0);
                }
                throw refused;
            }
        });
    }

    private static ByteBuffer readRange(GetObjectResponse response, InputStream body, long position, int length)
            throws IOException {
        String range = Objects.toString(response.contentRange(), "bytes 0-");
        if (!range.startsWith("bytes " + position + "-")) {
            throw new IOException("the server has ignored the range of bytes"); // which would look like damage
        }
        byte[] bytes = new byte[length];
        return ByteBuffer.wrap(bytes, 0, body.readNBytes(bytes, 0, length));
    }

    @Override
    public List<Listed> list(String folder) throws StoreException {
        return allPages(folder, null).objects();
    }

    @Override
    public Children children(String folder) throws StoreException {
        return allPages(folder, "/");
    }

    private Children allPages(String folder, @Nullable String delimiter) throws StoreException {
        SortedMap<String, Listed> objects = new TreeMap<>();
        SortedSet<String> folders = new TreeSet<>();
        String token = null;
        do {
            ListObjectsV2Response page = page(folder, delimiter, token);
            page.contents().stream()
                    .filter(each -> !each.key().endsWith("/")) // consoles create such objects for folders
                    .map(each -> new Listed(
                            withoutPrefix(each.key()),
                            each.size(),
                            each.lastModified().toEpochMilli()))
                    .forEach(each -> objects.put(each.key(), each));
            page.commonPrefixes().forEach(each -> folders.add(withoutPrefix(each.prefix())));
            token = page.isTruncated() ? page.nextContinuationToken() : null;
        } while (token != null);
        return new Children(List.copyOf(objects.values()), List.copyOf(folders));
    }

    private ListObjectsV2Response page(String folder, @Nullable String delimiter, @Nullable String token)
            throws StoreException {
        return this.<ListObjectsV2Response, StoreException>send("listed", "s3:ListBucket", s3 -> {
            ListObjectsV2Response page = s3.listObjectsV2(list -> list.bucket(bucket.name())
                    .prefix(bucket.prefix() + folder)
                    .delimiter(delimiter)
                    .continuationToken(token));
            // The SDK takes any XML for an empty listing, also the page of a web server.
            String next = page.nextContinuationToken();
            if (page.isTruncated() == null || (page.isTruncated() && (next == null || next.equals(token)))) {
                throw SdkClientException.create("the response is no complete listing");
            }
            return page;
        });
    }

    private String withoutPrefix(String key) {
        return key.substring(bucket.prefix().length());
    }

    @Override
    public void delete(String key) throws StoreException {
        this.<Boolean, StoreException>send("deleted from", "s3:DeleteObject", s3 -> {
            try {
                s3.deleteObject(delete -> delete.bucket(bucket.name()).key(bucket.prefix() + key));
                return true;
            } catch (NoSuchKeyException missing) {
                return false; // unlike Amazon's, some servers say so
            }
        });
    }

    /** @param action completes "the store cannot be" */
    private <T, E extends IOException> T send(String action, String permission, Request<T, E> request)
            throws E, StoreException {
        for (int attempt = 1; ; attempt++) {
            try {
                return request.send(client());
            } catch (RuntimeException thrown) {
                S3Failure failure = S3Failure.of(thrown, bucket, permission);
                if (failure.kind() == StoreException.Kind.REFUSED || attempt == ATTEMPTS) {
                    throw new StoreException(
                            failure.kind(),
                            "the store " + bucket + " cannot be " + action + ": " + failure.reason(),
                            thrown);
                }
                pause(attempt);
            }
        }
    }

    private void pause(int attempt) throws StoreException {
        long leastMs = FIRST_PAUSE_MS * attempt * attempt;
        try {
            Thread.sleep(ThreadLocalRandom.current().nextLong(leastMs, 2 * leastMs));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new StoreException("a request to the store " + bucket + " was interrupted", interrupted);
        }
    }

    /** Rule U25: the first request loads the SDK, so that the broker's start does not wait for that. */
    private synchronized S3Client client() throws StoreException {
        if (closed) {
            throw new StoreException("the store " + bucket + " is closed", null);
        }
        if (client == null) {
            client = S3Clients.create(bucket);
        }
        return client;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (client != null) {
            client.close();
        }
    }

    @Override
    public String toString() {
        return bucket.toString();
    }
}
