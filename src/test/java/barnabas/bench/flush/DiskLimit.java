package barnabas.bench.flush;

import barnabas.it.disk.LoopDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/**
 * A control group of its own, whose processes may write only so much to a disk. With version 1 of control groups, the
 * limit covers their flushes, but not the file system's journal or what the kernel writes back by itself. The processes
 * must have ended BEFORE {@link #close}.
 */
final class DiskLimit implements AutoCloseable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final Path VERSION_1 = ROOT.resolve("blkio");

    private final Path group;

    private DiskLimit(Path group) {
        this.group = group;
    }

    /** Skips the test, with the reason, on a machine that cannot do this. */
    static DiskLimit of(LoopDisk disk, long bytesPerSecond, int writesPerSecond) throws IOException {
        String device = disk.deviceNumber();
        boolean isVersion1 = Files.isDirectory(VERSION_1);
        Path group = (isVersion1 ? VERSION_1 : ROOT)
                .resolve("barnabas-" + disk.device().getFileName() + "-"
                        + ProcessHandle.current().pid());
        try {
            Files.createDirectory(group);
        } catch (IOException refused) {
            Assumptions.abort("this test needs a control group of its own: " + refused);
        }
        Path limit = group.resolve(isVersion1 ? "blkio.throttle.write_bps_device" : "io.max");
        try {
            Assumptions.assumeTrue(Files.exists(limit), "this test needs control groups that limit disks: " + limit);
            if (isVersion1) {
                Files.writeString(limit, device + " " + bytesPerSecond);
                Files.writeString(group.resolve("blkio.throttle.write_iops_device"), device + " " + writesPerSecond);
            } else {
                Files.writeString(limit, device + " wbps=" + bytesPerSecond + " wiops=" + writesPerSecond);
            }
            return new DiskLimit(group);
        } catch (IOException | RuntimeException failed) {
            Files.delete(group);
            throw failed;
        }
    }

    /** Limits a process with all its threads. */
    void add(long pid) throws IOException {
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(pid));
    }

    @Override
    public void close() throws IOException {
        Files.delete(group);
    }
}
