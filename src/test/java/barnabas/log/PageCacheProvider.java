package barnabas.log;

import barnabas.log.PageCacheDisk.Kind;
import barnabas.log.PageCacheDisk.Node;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.spi.FileSystemProvider;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Carries out the calls of {@link Files} on a {@link PageCacheDisk}, as far as logs use them. All times are 0. */
final class PageCacheProvider extends FileSystemProvider {
    private final PageCacheDisk disk;

    PageCacheProvider(PageCacheDisk disk) {
        this.disk = disk;
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        if (options.contains(StandardOpenOption.CREATE_NEW)
                || (options.contains(StandardOpenOption.CREATE) && disk.find(path) == null)) {
            create(path, new PageCacheFile());
        }
        FileChannel channel = new PageCacheChannel(disk, path, disk.require(path));
        return options.contains(StandardOpenOption.TRUNCATE_EXISTING) && channel.size() > 0
                ? channel.truncate(0)
                : channel;
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return newFileChannel(path, options);
    }

    @Override
    public void createDirectory(Path folder, FileAttribute<?>... attributes) throws IOException {
        create(folder, new PageCacheFolder());
    }

    private void create(Path path, Node node) throws IOException {
        if (disk.find(path) != null) {
            throw new FileAlreadyExistsException(path.toString());
        }
        PageCacheFolder parent = parent(path);
        disk.call(Kind.CREATE, path, () -> parent.change(null, name(path), node), () -> {});
    }

    @Override
    public void delete(Path path) throws IOException {
        Node node = disk.require(path);
        PageCacheFolder parent = parent(path);
        disk.call(Kind.DELETE, path, () -> parent.change(name(path), null, node), () -> {});
    }

    @Override
    public void move(Path from, Path to, CopyOption... options) throws IOException {
        Node node = disk.require(from);
        PageCacheFolder source = parent(from);
        PageCacheFolder target = parent(to);
        Runnable rename = () -> {
            if (source.equals(target)) {
                source.change(name(from), name(to), node);
            } else {
                source.change(name(from), null, node);
                target.change(null, name(to), node);
            }
        };
        disk.call(Kind.RENAME, from, rename, () -> {});
    }

    @Override
    public void copy(Path from, Path to, CopyOption... options) throws IOException {
        Files.write(to, Files.readAllBytes(from));
    }

    private PageCacheFolder parent(Path path) throws IOException {
        return (PageCacheFolder) disk.require(path.getParent());
    }

    private static String name(Path path) {
        return path.getFileName().toString();
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path folder, DirectoryStream.Filter<? super Path> all)
            throws IOException {
        synchronized (disk) {
            return new Listing(((PageCacheFolder) disk.require(folder))
                    .entries().keySet().stream().map(folder::resolve).toList());
        }
    }

    private record Listing(List<Path> entries) implements DirectoryStream<Path> {
        @Override
        public Iterator<Path> iterator() {
            return entries.iterator();
        }

        @Override
        public void close() {}
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        disk.require(path);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        synchronized (disk) {
            long size = disk.require(path) instanceof PageCacheFile file ? file.size() : -1;
            FileTime time = FileTime.fromMillis(0);
            return type.cast(new Attributes(size, size >= 0, size < 0, false, false, null, time, time, time));
        }
    }

    private record Attributes(
            long size,
            boolean isRegularFile,
            boolean isDirectory,
            boolean isSymbolicLink,
            boolean isOther,
            Object fileKey,
            FileTime creationTime,
            FileTime lastModifiedTime,
            FileTime lastAccessTime)
            implements BasicFileAttributes {}

    @Override
    public <V extends FileAttributeView> V getFileAttributeView(Path path, Class<V> type, LinkOption... options) {
        return type.cast(new BasicFileAttributeView() {
            @Override
            public String name() {
                return "basic";
            }

            @Override
            public BasicFileAttributes readAttributes() throws IOException {
                return Files.readAttributes(path, BasicFileAttributes.class);
            }

            @Override
            public void setTimes(FileTime modified, FileTime accessed, FileTime created) {}
        });
    }

    @Override
    public String getScheme() {
        return "page-cache";
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Path getPath(URI uri) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isSameFile(Path one, Path other) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isHidden(Path path) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileStore getFileStore(Path path) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void setAttribute(Path path, String attribute, Object value, LinkOption... options) {
        throw new UnsupportedOperationException();
    }
}
