package barnabas.bench.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MachineTest {
    private static final List<String> MEMORY = List.of("MemTotal:        8123456 kB", "MemFree:          123456 kB");

    @Test
    void aVirtualMachineIsNamedAsSuch() {
        List<String> processors = List.of("model\t\t: 85", "model name\t: Fast 9", "flags\t\t: fpu hypervisor sse", "");

        assertThat(Machine.describe(2, processors, MEMORY, 17))
                .isEqualTo("2 virtual processors (Fast 9), 8 GiB of memory, Java 17");
    }

    @Test
    void aProcessorNeedNotTellItsModel() {
        assertThat(Machine.describe(4, List.of("Features\t: fp asimd"), MEMORY, 21))
                .isEqualTo("4 processors, 8 GiB of memory, Java 21");
    }
}
