package barnabas.log;

import barnabas.log.file.ReadableFile;
import barnabas.records.WireBytes;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A range of batches in a segment file, to be sent to a client without being read into memory. They lie below the high
 * watermark, so they are never truncated (rule A1).
 */
record FileBytes(ReadableFile file, int position, int size) implements WireBytes.InFile {
    private static final Path NOWHERE = Path.of("/dev/null");

    @Override
    public long transferTo(WritableByteChannel to, int from, int count) throws IOException {
        return file.transferTo(to, (long) position + from, count);
    }

    /** Loads the bytes into the page cache, so that whoever sends them does not wait for the disk. */
    void load() throws IOException {
        try (FileChannel nowhere = FileChannel.open(NOWHERE, StandardOpenOption.WRITE)) {
            file.transferTo(nowhere, position, size);
        }
    }

    @Override
    public boolean isBetterCopied(int from) {
        return size < BatchReader.IN_FILE_MIN || file.isMostlyCached((long) position + from);
    }

    @Override
    public void read(ByteBuffer bytes, int from) throws IOException {
        int count = bytes.limit();
        file.read(bytes, (long) position + from);
        if (bytes.remaining() < count) {
            throw new EOFException("segment=" + file.path() + " ends before position=" + (position + from + count));
        }
    }
}
