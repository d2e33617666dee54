package barnabas.bench.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The resources that a process has used so far.
 *
 * @param cpuSeconds user and system time
 * @param childrenCpuSeconds the same for its children that have ended and were waited for
 * @param residentKb resident memory now
 * @param peakKb the highest resident memory since the process began or since {@link #forgetPeak}
 */
public record ProcessUse(
        String command, double cpuSeconds, double childrenCpuSeconds, long residentKb, long peakKb, int threads) {
    /** The unit of times in {@code /proc}. It does not depend on the kernel's timer. */
    static final double TICKS_PER_SECOND = 100;

    /**
     * The index after the command's name, which may contain spaces and brackets. In proc(5), the state is field 3 and
     * utime is field 14.
     */
    private static final int UTIME = 14 - 3;

    /** Reads the current values. */
    public static ProcessUse of(long pid) throws IOException {
        Path folder = folder(pid);
        // The names of commands may not be valid UTF-8.
        return parse(
                new String(Files.readAllBytes(folder.resolve("stat")), StandardCharsets.ISO_8859_1),
                Files.readAllLines(folder.resolve("status"), StandardCharsets.ISO_8859_1));
    }

    private static Path folder(long pid) {
        return Path.of("/proc", Long.toString(pid));
    }

    /** Parses {@code /proc/PID/stat} and the lines of {@code /proc/PID/status}. */
    static ProcessUse parse(String stat, List<String> status) {
        int nameEnds = stat.lastIndexOf(')');
        String[] fields = stat.substring(nameEnds + 2).trim().split(" ");
        return new ProcessUse(
                stat.substring(stat.indexOf('(') + 1, nameEnds),
                ticks(fields, UTIME) + ticks(fields, UTIME + 1),
                ticks(fields, UTIME + 2) + ticks(fields, UTIME + 3),
                number(status, "VmRSS:"),
                number(status, "VmHWM:"),
                (int) number(status, "Threads:"));
    }

    private static double ticks(String[] fields, int index) {
        return Long.parseLong(fields[index]) / TICKS_PER_SECOND;
    }

    /** A number in the status; 0 if it is missing, such as the memory of a kernel thread. */
    private static long number(List<String> status, String name) {
        return status.stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(
                        line.substring(name.length()).replace("kB", "").trim()))
                .findFirst()
                .orElse(0);
    }

    /** Resets the peak of the memory (proc(5), clear_refs). The process must belong to the same user. */
    public static void forgetPeak(long pid) throws IOException {
        Files.writeString(folder(pid).resolve("clear_refs"), "5");
    }

    /**
     * The CPU seconds of the threads that run now, to the nanosecond. It is for times that are shorter than the unit of
     * {@link #cpuSeconds}.
     */
    public static double threadSeconds(long pid) throws IOException {
        return threadSeconds(pid, "");
    }

    /** The same for the threads of Java's compilers. */
    public static double compilerSeconds(long pid) throws IOException {
        return threadSeconds(pid, "CompilerThre");
    }

    private static double threadSeconds(long pid, String inName) throws IOException {
        long nanos = 0;
        try (var threads = Files.newDirectoryStream(folder(pid).resolve("task"))) {
            for (Path thread : threads) {
                nanos += nanosIfAlive(thread, inName);
            }
        }
        return nanos / 1e9;
    }

    /** The first number of {@code schedstat} (kernel documentation, scheduler/sched-stats). */
    private static long nanosIfAlive(Path thread, String inName) {
        try {
            boolean isWanted =
                    inName.isEmpty() || Files.readString(thread.resolve("comm")).contains(inName);
            return isWanted
                    ? Long.parseLong(
                            Files.readString(thread.resolve("schedstat")).split(" ")[0])
                    : 0;
        } catch (IOException ended) {
            return 0;
        }
    }

    /** The ids of all processes. */
    static long[] pids() throws IOException {
        try (var folders = Files.list(Path.of("/proc"))) {
            return folders.map(folder -> folder.getFileName().toString())
                    .filter(name -> name.chars().allMatch(Character::isDigit))
                    .mapToLong(Long::parseLong)
                    .toArray();
        }
    }

    /** The sum for all processes that still run. */
    public static double cpuSeconds(List<Long> pids) {
        return pids.stream().mapToDouble(ProcessUse::cpuSecondsIfAlive).sum();
    }

    private static double cpuSecondsIfAlive(long pid) {
        try {
            return of(pid).cpuSeconds();
        } catch (IOException ended) {
            return 0;
        }
    }
}
