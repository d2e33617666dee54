package barnabas.it.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Assumptions;

/**
 * An ext4 file system on a loop device of its own, whose image is a temporary file. All processes that use it must have
 * ended BEFORE {@link #cutPower} and {@link #close}.
 */
public final class LoopDisk implements AutoCloseable {
    /** What the device has written since some moment in the past. Only differences have a meaning. */
    public record Writes(long requests, long bytes) {
        public Writes since(Writes before) {
            return new Writes(requests - before.requests, bytes - before.bytes);
        }
    }

    private interface Undo {
        void run() throws IOException;
    }

    /** The columns and the unit of a block device's file {@code stat}. */
    private static final int WRITE_REQUESTS = 4;

    private static final int WRITTEN_SECTORS = 6;
    private static final int SECTOR_BYTES = 512;

    private final Path folder;
    private final Deque<Undo> undo = new ArrayDeque<>();
    private Path cutPower;
    private String device;

    private LoopDisk(Path folder) {
        this.folder = folder;
    }

    /**
     * Mounts an empty file system at this folder, which is created if it is missing. The image takes room only for what
     * is written. Skips the test, with the reason, on a machine that cannot do this.
     */
    public static LoopDisk mount(Path folder, int mebibytes) throws IOException {
        Programs.assumeInstalled("losetup", "mkfs.ext4", "mount", "gcc");
        Assumptions.assumeTrue(Programs.run("id", "-u").equals("0"), "this test needs root, to mount a file system");
        LoopDisk disk = new LoopDisk(Files.createDirectories(folder));
        try {
            disk.create(mebibytes);
            return disk;
        } catch (IOException | RuntimeException failed) {
            disk.close();
            throw failed;
        }
    }

    private void create(int mebibytes) throws IOException {
        Path files = Files.createTempDirectory("barnabas-disk-");
        undo.push(() -> Files.delete(files));
        cutPower = Programs.compile("cut-power", files);
        undo.push(() -> Files.delete(cutPower));
        Path image = Files.createFile(files.resolve("image"));
        undo.push(() -> Files.delete(image));
        try (RandomAccessFile sparse = new RandomAccessFile(image.toFile(), "rw")) {
            sparse.setLength((long) mebibytes << 20);
        }
        // Otherwise the kernel would initialize the tables in the background, and these writes would be counted.
        Programs.run("mkfs.ext4", "-q", "-b", "4096", "-m", "0", "-E", "lazy_itable_init=0", image.toString());
        try {
            device = Programs.run("losetup", "--find", "--show", image.toString());
            undo.push(() -> Programs.run("losetup", "--detach", device));
            mount();
            undo.push(this::unmount);
        } catch (IOException refused) {
            Assumptions.abort("this test needs a loop device that it may mount: " + refused.getMessage());
        }
    }

    private void mount() throws IOException {
        Programs.run("mount", "-t", "ext4", device, folder.toString());
    }

    private void unmount() throws IOException {
        Programs.run("umount", folder.toString());
    }

    /** Where the file system is mounted. */
    public Path folder() {
        return folder;
    }

    /** The block device, such as {@code /dev/loop0}. */
    public Path device() {
        return Path.of(device);
    }

    /** The major and minor number of the device, such as {@code 7:0}. Control groups name a device so. */
    public String deviceNumber() throws IOException {
        return attribute("dev");
    }

    public Writes writes() throws IOException {
        String[] columns = attribute("stat").split(" +", -1);
        return new Writes(
                Long.parseLong(columns[WRITE_REQUESTS]), Long.parseLong(columns[WRITTEN_SECTORS]) * SECTOR_BYTES);
    }

    private String attribute(String name) throws IOException {
        return Files.readString(
                        Path.of("/sys/block").resolve(device().getFileName()).resolve(name))
                .strip();
    }

    /** Drops all that is only in the page cache, and mounts the file system again, as the next boot would. */
    public void cutPower() throws IOException {
        Programs.run(cutPower.toString(), folder.toString());
        unmount();
        mount();
    }

    @Override
    public void close() throws IOException {
        while (!undo.isEmpty()) {
            undo.pop().run();
        }
    }
}
