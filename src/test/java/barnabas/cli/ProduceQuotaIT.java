package barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("cluster")
@Tag("side-by-side")
class ProduceQuotaIT {
    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create();

    /** The quota lets the first megabyte pass at once. The rest takes 7 s, which is more than both timeouts. */
    @Test
    void aQuotaSlowsProduceDownAndEveryLineIsWrittenOnce() {
        String at = " --bootstrap " + broker.bootstrap();
        CommandRun.of("quota set --client-id slow --produce 100kB" + at).succeeded();
        CommandRun.of("topic create orders -p 1" + at).succeeded();
        String lines = IntStream.range(0, 1_700)
                .mapToObj(line -> "%0999d\n".formatted(line))
                .collect(Collectors.joining());

        CommandRun.withInput(
                        lines,
                        "produce orders -X client.id=slow -X request.timeout.ms=3000 -X delivery.timeout.ms=4000" + at)
                .succeeded();

        assertThat(CommandRun.of("consume orders --exit-at-end" + at).succeeded())
                .isEqualTo(lines);
    }
}
