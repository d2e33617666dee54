package barnabas.events;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the files of the event log. Each is named after the sequence number of its first event:
 * {@code 00000000000000000017.jsonl}. If all files together get too large, the oldest is deleted.
 *
 * <p>One thread writes, and any thread can read. A reader may find an incomplete last line. Nothing is flushed, so a
 * power failure can take the last events.
 */
final class EventFiles implements AutoCloseable {
    /** Each file takes up to this fraction of the total limit. */
    private static final int FILES = 8;

    private static final int NAME_DIGITS = 20;
    private static final String SUFFIX = ".jsonl";

    /** No line is longer than this. */
    private static final int TAIL_BYTES = 64 * 1024;

    private static final Pattern SEQUENCE = Pattern.compile("\\{\"sequence\":(\\d{1,18}),");

    private final Path folder;
    private final long bytesMax;
    private final Deque<Path> files = new ArrayDeque<>();
    private long nextSequence = 1;
    private long written;
    private @Nullable FileChannel current;

    /** Continues after the existing events. Throws an {@link UncheckedIOException}. */
    EventFiles(Path folder, long bytesMax) {
        this.folder = folder;
        this.bytesMax = bytesMax;
        try {
            Files.createDirectories(folder);
            if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                // Events contain the addresses of clients.
                Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
            }
            files.addAll(list());
            if (!files.isEmpty()) {
                resumeFile(files.getLast());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("events=" + folder + " cannot be opened", e);
        }
    }

    private List<Path> list() throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.getFileName().toString().matches("\\d{" + NAME_DIGITS + "}\\" + SUFFIX))
                    .sorted()
                    .toList();
        }
    }

    private static long firstSequence(Path file) {
        return Long.parseLong(file.getFileName().toString().substring(0, NAME_DIGITS));
    }

    /**
     * Removes the incomplete line that a crash may have left. Reads only the end of the file, so that the broker's
     * start does not wait.
     */
    private void resumeFile(Path newest) throws IOException {
        FileChannel channel = FileChannel.open(newest, StandardOpenOption.READ, StandardOpenOption.WRITE);
        long size = channel.size();
        ByteBuffer tail = ByteBuffer.allocate((int) Math.min(size, TAIL_BYTES));
        long from = size - tail.capacity();
        int read;
        do {
            read = channel.read(tail, from + tail.position());
        } while (read > 0 && tail.hasRemaining());
        String text = new String(tail.array(), 0, tail.position(), StandardCharsets.ISO_8859_1);
        int end = text.lastIndexOf('\n') + 1;
        Matcher last = SEQUENCE.matcher(text.substring(text.lastIndexOf('\n', end - 2) + 1, end));
        nextSequence = last.lookingAt() ? Long.parseLong(last.group(1)) + 1 : firstSequence(newest);
        written = from + end;
        channel.truncate(written).position(written);
        current = channel;
    }

    long nextSequence() {
        return nextSequence;
    }

    /** Appends events, whose sequence numbers begin at {@link #nextSequence}. If this fails, they are lost. */
    void append(List<StoredEvent> events) throws IOException {
        if (events.isEmpty()) {
            return;
        }
        List<byte[]> lines = events.stream().map(EventFiles::line).toList();
        nextSequence = events.getLast().sequence() + 1;
        int done = 0;
        while (done < lines.size()) {
            done += appendSome(events.get(done).sequence(), lines.subList(done, lines.size()));
        }
        dropOldest();
    }

    private static byte[] line(StoredEvent stored) {
        return (EventJson.encode(stored) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Appends as many events as fit into one file, but at least one. */
    private int appendSome(long sequence, List<byte[]> lines) throws IOException {
        FileChannel channel = current;
        if (channel == null || !fits(written + lines.get(0).length)) {
            close();
            channel = createFile(sequence);
        }
        List<ByteBuffer> some = new ArrayList<>();
        long size = 0;
        while (some.size() < lines.size() && (some.isEmpty() || fits(written + size + lines.get(some.size()).length))) {
            byte[] line = lines.get(some.size());
            some.add(ByteBuffer.wrap(line));
            size += line.length;
        }
        write(channel, some.toArray(ByteBuffer[]::new), size);
        return some.size();
    }

    private boolean fits(long bytes) {
        return bytes <= bytesMax / FILES;
    }

    private void write(FileChannel channel, ByteBuffer[] lines, long size) throws IOException {
        try {
            long left = size;
            while (left > 0) {
                left -= channel.write(lines);
            }
            written += size;
        } catch (IOException e) {
            // The next event must begin on a new line.
            channel.truncate(written).position(written);
            throw e;
        }
    }

    private FileChannel createFile(long sequence) throws IOException {
        Path file = folder.resolve(String.format("%0" + NAME_DIGITS + "d", sequence) + SUFFIX);
        FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        synchronized (files) {
            files.addLast(file);
        }
        written = 0;
        current = channel;
        return channel;
    }

    /** Leaves room for one more file, so that all of them together stay below the limit. */
    private void dropOldest() throws IOException {
        while (files.size() > FILES - 1) {
            Path oldest;
            synchronized (files) {
                oldest = files.removeFirst();
            }
            Files.deleteIfExists(oldest);
        }
    }

    /**
     * The events that match the filter, in the order of their sequence numbers. Reads only as many files as necessary.
     */
    List<StoredEvent> find(EventFilter filter) throws IOException {
        List<Path> all;
        synchronized (files) {
            all = List.copyOf(files);
        }
        return filter.after() >= 0 ? first(all, filter) : last(all, filter);
    }

    private static List<StoredEvent> first(List<Path> all, EventFilter filter) throws IOException {
        List<StoredEvent> found = new ArrayList<>();
        for (int i = 0; i < all.size() && found.size() < filter.limit(); i++) {
            boolean isBefore = i + 1 < all.size() && firstSequence(all.get(i + 1)) <= filter.after() + 1;
            if (!isBefore) {
                read(all.get(i)).stream()
                        .filter(filter::matches)
                        .limit(filter.limit() - found.size())
                        .forEach(found::add);
            }
        }
        return found;
    }

    private static List<StoredEvent> last(List<Path> all, EventFilter filter) throws IOException {
        Deque<StoredEvent> found = new ArrayDeque<>();
        for (int i = all.size() - 1; i >= 0 && found.size() < filter.limit(); i--) {
            List<StoredEvent> events = read(all.get(i));
            for (int j = events.size() - 1; j >= 0 && found.size() < filter.limit(); j--) {
                if (filter.matches(events.get(j))) {
                    found.addFirst(events.get(j));
                }
            }
        }
        return List.copyOf(found);
    }

    private static List<StoredEvent> read(Path file) throws IOException {
        try {
            return parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        } catch (NoSuchFileException dropped) {
            return List.of();
        }
    }

    private static List<StoredEvent> parse(String lines) {
        return lines.lines().map(EventJson::decode).flatMap(Optional::stream).toList();
    }

    @Override
    public void close() throws IOException {
        if (current != null) {
            current.close();
            current = null;
        }
    }
}
