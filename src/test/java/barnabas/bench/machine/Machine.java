package barnabas.bench.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Describes this machine for the readers of figures. */
public final class Machine {
    private static final double KIB_PER_GIB = 1 << 20;

    private Machine() {}

    public static String describe() throws IOException {
        return describe(
                Runtime.getRuntime().availableProcessors(),
                Files.readAllLines(Path.of("/proc/cpuinfo")),
                Files.readAllLines(Path.of("/proc/meminfo")),
                Runtime.version().feature());
    }

    static String describe(int processors, List<String> cpuInfo, List<String> memInfo, int java) {
        boolean isVirtual = List.of(value(cpuInfo, "flags").split(" ", -1)).contains("hypervisor");
        String model = value(cpuInfo, "model name");
        long gib = Math.round(Long.parseLong(value(memInfo, "MemTotal").split(" ", 2)[0]) / KIB_PER_GIB);
        return processors + (isVirtual ? " virtual" : "") + " processors" + (model.isEmpty() ? "" : " (" + model + ")")
                + ", " + gib + " GiB of memory, Java " + java;
    }

    /** Empty if no line has this name. */
    private static String value(List<String> lines, String name) {
        return lines.stream()
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2 && parts[0].strip().equals(name))
                .map(parts -> parts[1].strip())
                .findFirst()
                .orElse("");
    }
}
