package barnabas.store;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reports each read of a stream. That shows whether an upload still moves. */
public final class ProgressStream extends FilterInputStream {
    private final Runnable onProgress;

    public ProgressStream(InputStream bytes, Runnable onProgress) {
        super(bytes);
        this.onProgress = onProgress;
    }

    @Override
    public int read() throws IOException {
        int one = in.read();
        onProgress.run();
        return one;
    }

    @Override
    public int read(byte[] into, int at, int length) throws IOException {
        int count = in.read(into, at, length);
        onProgress.run();
        return count;
    }
}
