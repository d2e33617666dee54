package barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProduceGateTest {
    private final ProduceGate gate = new ProduceGate();
    private final List<String> in = new ArrayList<>();

    private void enter(String request) {
        gate.runOrQueue(() -> in.add(request));
    }

    @Test
    void anOpenGateDelaysNoRequest() {
        enter("one");
        assertThat(in).containsExactly("one");
    }

    @Test
    void waitingRequestsEnterBeforeNewOnes() {
        gate.close();
        gate.runOrQueue(() -> {
            in.add("first");
            enter("meanwhile");
        });
        enter("second");
        assertThat(in).isEmpty();
        gate.open();
        assertThat(in).containsExactly("first", "second", "meanwhile");
        enter("later");
        assertThat(in).last().isEqualTo("later");
    }
}
