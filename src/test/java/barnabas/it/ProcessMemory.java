package barnabas.it;

import barnabas.bench.load.Child;
import barnabas.bench.machine.ProcessUse;
import java.io.IOException;
import java.util.List;

/**
 * The memory that a Java process uses.
 *
 * @param heap bytes of the objects that are in use
 * @param resident bytes of physical memory, with the free parts of the heap
 */
public record ProcessMemory(long heap, long resident) {

    /** Collects the garbage of the process first. */
    public static ProcessMemory of(long pid) throws IOException, InterruptedException {
        List<String> objects = Child.jcmd(pid, "GC.class_histogram");
        String total = objects.getLast(); // Total, the number of objects, their bytes
        return new ProcessMemory(
                Long.parseLong(total.trim().split("\\s+")[2]),
                ProcessUse.of(pid).residentKb() * 1024);
    }

    ProcessMemory minus(ProcessMemory other) {
        return new ProcessMemory(heap - other.heap, resident - other.resident);
    }

    @Override
    public String toString() {
        return "heap=" + (heap >> 10) + " KiB resident=" + (resident >> 10) + " KiB";
    }
}
