package barnabas.it.disk;

import barnabas.it.BrokerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;

/**
 * The machine of a broker: its power can be cut, and calls for single files can fail. The data directory is a
 * {@link LoopDisk}, and the library {@code preload.c} does the rest. Close the machine BEFORE the broker.
 */
public final class Machine implements AutoCloseable {
    public enum Call {
        WRITE,
        FLUSH
    }

    public enum Errno {
        EIO(5),
        ENOSPC(28);

        private final int number;

        Errno(int number) {
            this.number = number;
        }
    }

    private static final int DISK_MEBIBYTES = 2048;
    private static final long ALL_IS_KEPT = -1;

    private final BrokerProcess broker;
    private final LoopDisk disk;

    /** Gives a broker that has never run its machine. Skips the test, with the reason, where that is not possible. */
    public Machine(BrokerProcess broker) throws IOException {
        this.broker = broker;
        Path library = Programs.compile("preload", broker.folder(), "-shared", "-fPIC", "-ldl");
        broker.through(List.of("env", "LD_PRELOAD=" + library, "MACHINE_FOLDER=" + broker.folder()));
        boot();
        disk = LoopDisk.mount(broker.dataDir(), DISK_MEBIBYTES);
    }

    /** Rule M5: by a new boot id, the broker knows that the page cache has not survived. */
    private void boot() throws IOException {
        Files.writeString(broker.folder().resolve("boot_id"), UUID.randomUUID().toString());
    }

    /** Ends the broker, drops all that it has not flushed, and boots the machine. The broker is not started. */
    public void cutPower() throws IOException, InterruptedException {
        broker.kill();
        disk.cutPower();
        boot();
    }

    /** Until {@link #repair}, this call fails for all files whose path contains the text. */
    public void fail(Call call, Errno errno, String text) throws IOException {
        fail(call, errno, ALL_IS_KEPT, text);
    }

    /**
     * Until {@link #repair}, each flush of this file fails, and what has been appended since this call then reads as
     * zeros. Linux may drop the pages that it could not write.
     */
    public void failFlushesAndDropPages(Path file, Errno errno) throws IOException {
        fail(Call.FLUSH, errno, Files.size(file), file.toString());
    }

    private void fail(Call call, Errno errno, long kept, String text) throws IOException {
        Path next = Files.writeString(
                broker.folder().resolve("fault.new"), call + " " + errno.number + " " + kept + " " + text);
        Files.move(next, broker.folder().resolve("fault"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Until {@link #repair}, another program has all free space of the disk. */
    public void fillDisk() throws IOException {
        // It takes all that it can get before it fails.
        Programs.run(
                "sh",
                "-c",
                "! fallocate -l " + DISK_MEBIBYTES + "M \"$0\"",
                ballast().toString());
    }

    private Path ballast() {
        return disk.folder().resolve("ballast");
    }

    public void repair() throws IOException {
        Files.deleteIfExists(ballast());
        Files.deleteIfExists(broker.folder().resolve("fault"));
    }

    @Override
    public void close() throws IOException {
        broker.kill();
        disk.close();
    }
}
