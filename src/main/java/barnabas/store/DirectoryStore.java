package barnabas.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * A directory as a store, usually on a network file system. An object is a file with its key as the path.
 *
 * <p>The directory itself is never created, because a later mount would hide what was written before it (rule U24). It
 * may be a link.
 */
public final class DirectoryStore implements ObjectStore {
    /** Has the files that are being written. */
    private static final String INCOMING = ".incoming";

    private static final Set<String> NOT_LISTED = Set.of(INCOMING, "lost+found");

    /** Such an old file in {@link #INCOMING} was left by a broker that died. */
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

    /** Java copies the bytes of each system call once more, outside of the heap. */
    private static final int PIECE_BYTES = 256 * 1024;

    private final Path root;

    public DirectoryStore(Path root) {
        this.root = root;
    }

    @Override
    public void put(String key, Content content) throws IOException {
        Path temporary = root.resolve(INCOMING).resolve(UUID.randomUUID().toString());
        try (InputStream bytes = content.open()) {
            try (FileChannel file = writing(() -> create(temporary))) {
                byte[] piece = new byte[(int) Math.min(PIECE_BYTES, content.sizeBytes() + 1)];
                for (int read = bytes.read(piece); read >= 0; read = bytes.read(piece)) {
                    ByteBuffer rest = ByteBuffer.wrap(piece, 0, read);
                    while (rest.hasRemaining()) {
                        writing(() -> file.write(rest));
                    }
                }
                writing(() -> publish(file, temporary, root.resolve(key)));
            }
        } catch (IOException failed) {
            try {
                Files.deleteIfExists(temporary); // it may be what has filled the disk
            } catch (IOException later) {
                failed.addSuppressed(later);
            }
            throw failed;
        }
    }

    private FileChannel create(Path temporary) throws IOException {
        createFolder(root.resolve(INCOMING));
        deleteAbandoned();
        return FileChannel.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    private void deleteAbandoned() throws IOException {
        for (Listed file : read(INCOMING + "/").objects()) {
            if (System.currentTimeMillis() - file.storedMs() > ABANDONED_AFTER.toMillis()) {
                Files.deleteIfExists(root.resolve(file.key()));
            }
        }
    }

    /** Rule L10: the file is flushed BEFORE it gets its name, and its folder afterwards. */
    private Path publish(FileChannel file, Path temporary, Path target) throws IOException {
        file.force(true);
        Path folder = Objects.requireNonNull(target.getParent());
        createFolder(folder);
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
        flushFolder(folder);
        return target;
    }

    private void createFolder(Path folder) throws IOException {
        if (folder.equals(root) || Files.isDirectory(folder)) {
            return;
        }
        Path parent = Objects.requireNonNull(folder.getParent());
        createFolder(parent);
        try {
            Files.createDirectory(folder);
        } catch (FileAlreadyExistsException byAnotherBroker) {
            if (!Files.isDirectory(folder)) {
                throw byAnotherBroker;
            }
        }
        flushFolder(parent);
    }

    private static void flushFolder(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder)) {
            channel.force(true);
        }
    }

    @Override
    public ByteBuffer get(String key, long position, int length) throws IOException {
        requireRoot();
        try (FileChannel file = FileChannel.open(root.resolve(key))) {
            ByteBuffer bytes = ByteBuffer.allocate(length);
            int read = 0;
            while (read >= 0 && bytes.position() < length) {
                bytes.limit(Math.min(length, bytes.position() + PIECE_BYTES));
                read = file.read(bytes, position + bytes.position());
            }
            return bytes.flip();
        } catch (NoSuchFileException missing) {
            requireRoot();
            throw new MissingObjectException(key);
        } catch (IOException failed) {
            throw failure("read", failed);
        }
    }

    @Override
    public List<Listed> list(String folder) throws StoreException {
        Children children = children(folder);
        List<Listed> found = new ArrayList<>(children.objects());
        for (String below : children.folders()) {
            found.addAll(list(below));
        }
        found.sort(Comparator.comparing(Listed::key));
        return found;
    }

    @Override
    public Children children(String folder) throws StoreException {
        requireRoot();
        Children found;
        try {
            found = read(folder);
        } catch (IOException failed) {
            throw failure("listed", failed);
        }
        requireRoot();
        return found;
    }

    private Children read(String folder) throws IOException {
        Children found = new Children(new ArrayList<>(), new ArrayList<>());
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(root.resolve(folder))) {
            for (Path entry : entries) {
                String key = folder + entry.getFileName();
                if (!NOT_LISTED.contains(key)) {
                    add(entry, key, found);
                }
            }
        } catch (NoSuchFileException empty) {
            // A folder exists only while it has objects.
        } catch (DirectoryIteratorException failed) {
            throw failed.getCause();
        }
        found.objects().sort(Comparator.comparing(Listed::key));
        found.folders().sort(Comparator.naturalOrder());
        return found;
    }

    private static void add(Path entry, String key, Children found) throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(entry, BasicFileAttributes.class);
            if (file.isDirectory()) {
                found.folders().add(key + "/");
            } else {
                found.objects()
                        .add(new Listed(
                                key, file.size(), file.lastModifiedTime().toMillis()));
            }
        } catch (NoSuchFileException deletedMeanwhile) {
            // It is not listed.
        }
    }

    @Override
    public void delete(String key) throws StoreException {
        Path file = root.resolve(key);
        if (writing(() -> Files.deleteIfExists(file))) {
            deleteEmptyFoldersAbove(file);
        } else {
            requireRoot();
        }
    }

    /** A link to a folder stays, because deleting it would succeed however much the folder has. */
    private void deleteEmptyFoldersAbove(Path deleted) {
        Path folder = Objects.requireNonNull(deleted.getParent());
        if (!folder.equals(root)
                && Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                && folder.toFile().delete()) {
            deleteEmptyFoldersAbove(folder);
        }
    }

    private interface Step<T> {
        T run() throws IOException;
    }

    private <T> T writing(Step<T> step) throws StoreException {
        try {
            return step.run();
        } catch (IOException failed) {
            throw failure("written", failed);
        }
    }

    private StoreException failure(String done, IOException cause) throws StoreException {
        requireRoot();
        String reason = cause instanceof AccessDeniedException denied
                ? "the user " + System.getProperty("user.name") + " has no permission for " + denied.getFile()
                : cause instanceof FileSystemException known && known.getReason() == null
                        ? cause.toString()
                        : cause.getMessage();
        return new StoreException("the store " + root + " cannot be " + done + ": " + reason, cause);
    }

    /** Reads check this BEFORE and AFTER, because a mount in between would make all objects seem to be missing. */
    private void requireRoot() throws StoreException {
        if (Files.isDirectory(root)) {
            return;
        }
        String fault = Files.exists(root)
                ? "is not a directory"
                : Files.isSymbolicLink(root)
                        ? "is a link to nothing: mount its file system, or correct the link"
                        : "does not exist, or this user may not reach it: mount its file system, or create it";
        throw new StoreException("the store " + root + " " + fault, null);
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
