package barnabas.log;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Simulates a disk below Linux's page cache, in memory. All paths below {@link #root} lead here, so it sees every call
 * that {@code java.nio.file} makes. A power cut keeps any subset of the blocks and names that were not flushed. A
 * failed flush writes nothing, the next flush does not write these blocks either, and the page cache may drop them.
 * Thread-safe.
 */
final class PageCacheDisk {
    enum Kind {
        READ,
        /** Also a truncation. */
        WRITE,
        FLUSH,
        FLUSH_FOLDER,
        CREATE,
        RENAME,
        DELETE
    }

    record Call(Kind kind, Path path) {
        String name() {
            return String.valueOf(path.getFileName());
        }
    }

    /** Runs on the caller's thread, and may use the disk itself. */
    @FunctionalInterface
    interface Observer {
        Observer NONE = call -> {};

        void on(Call call) throws IOException;
    }

    /** A file or a folder. */
    interface Node {
        void flush();

        void powerCut(Luck luck);
    }

    /**
     * Chooses what a power cut keeps.
     *
     * @param inOrder the names whose changes reach the disk in their order
     * @param keepsAny false if all is lost that was not flushed
     */
    record Luck(RandomGenerator random, Predicate<String> inOrder, boolean keepsAny) {
        /** How much of a file or folder is kept: nothing, about a half, or all. */
        double share() {
            return keepsAny ? random.nextInt(3) / 2.0 : 0;
        }
    }

    /** If it throws, the call fails. A write that fails has written half of its bytes. */
    volatile Observer before = Observer.NONE;
    /** Is not told of calls that fail. */
    volatile Observer after = Observer.NONE;
    /** Whether the page cache drops the pages of a failed flush at once. */
    volatile boolean dropsFailedPages;

    private final PageCacheFolder top = new PageCacheFolder();
    private final Path root = new PageCacheFileSystem(new PageCacheProvider(this)).getPath("/page-cache-disk");

    PageCacheDisk() {
        top.change(null, root.getFileName().toString(), new PageCacheFolder());
        top.flush();
    }

    /** A folder that is empty at first. */
    Path root() {
        return root;
    }

    /** From now on these calls fail, and no others. */
    void fail(Predicate<Call> calls) {
        before = call -> {
            if (calls.test(call)) {
                throw new IOException("Input/output error");
            }
        };
    }

    void heal() {
        before = Observer.NONE;
    }

    /** Loses all that was not flushed. */
    void powerCut() {
        powerCut(new Luck(new Random(0), name -> false, false));
    }

    synchronized void powerCut(Luck luck) {
        top.powerCut(luck);
    }

    /** The files of this folder show what the disk has, where a flush has failed. */
    synchronized void dropFailedPages(Path folder) {
        if (find(folder) instanceof PageCacheFolder found) {
            for (Node node : found.entries().values()) {
                if (node instanceof PageCacheFile file) {
                    file.dropFailedPages();
                }
            }
        }
    }

    /** Cuts a file, if it exists, as if the rest had never been written. */
    synchronized void shorten(Path path, int size) {
        if (find(path) instanceof PageCacheFile file) {
            file.shorten(size);
        }
    }

    /** The flushed bytes of the files in a folder, if no power cut can take their names. */
    synchronized Map<String, byte[]> stored(Path folder) {
        Node node = top;
        for (String name : names(folder)) {
            node = node instanceof PageCacheFolder parent ? parent.certain(name) : null;
        }
        Map<String, byte[]> files = new HashMap<>();
        if (node instanceof PageCacheFolder found) {
            for (String name : found.entries().keySet()) {
                if (found.certain(name) instanceof PageCacheFile file) {
                    files.put(name, file.stored());
                }
            }
        }
        return files;
    }

    /** The names in a folder that a power cut may leave. */
    synchronized Set<String> possibleNames(Path folder) {
        return find(folder) instanceof PageCacheFolder found ? found.possible() : Set.of();
    }

    /** Null if there is no such file or folder. */
    synchronized Node find(Path path) {
        Node node = top;
        for (String name : names(path)) {
            node = node instanceof PageCacheFolder folder ? folder.get(name) : null;
        }
        return node;
    }

    Node require(Path path) throws NoSuchFileException {
        Node node = find(path);
        if (node == null) {
            throw new Missing(path);
        }
        return node;
    }

    private static String[] names(Path path) {
        String below = path.toString().substring(1);
        return below.isEmpty() ? new String[0] : below.split("/");
    }

    /** Carries out a call between its observers. */
    void call(Kind kind, Path path, Runnable effect, Runnable effectOfFailure) throws IOException {
        Call call = new Call(kind, path);
        try {
            before.on(call);
        } catch (IOException e) {
            synchronized (this) {
                effectOfFailure.run();
            }
            throw e;
        }
        synchronized (this) {
            effect.run();
        }
        after.on(call);
    }

    /** Has no stack trace, because each opening of a log looks for several files that are not there. */
    private static final class Missing extends NoSuchFileException {
        private static final long serialVersionUID = 1L;

        Missing(Path path) {
            super(path.toString());
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }
}
