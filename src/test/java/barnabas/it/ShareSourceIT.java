package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.CommandRun;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The share source, and the commands for queues, with Barnabas. */
@Tag("cluster")
@Tag("side-by-side")
class ShareSourceIT extends ShareSourceContract {
    private static final BrokerProcess broker = BrokerProcess.create()
            .with("log.flush = os")
            .with("transactions.partitions = 2")
            .with(Jobs.BARNABAS);

    @BeforeAll
    static void startBroker() throws Exception {
        broker.start();
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    @Override
    protected Clients clients() {
        return Clients.of(broker);
    }

    @Test
    void aLineWithADelayComesAfterLaterOnesAndNotBeforeItsTime() throws Exception {
        clients().createTopic("reminders", 1, 1, Map.of());
        try (var admin = clients().admin()) {
            Jobs.configure(admin, List.of("reminding"), Map.of("barnabas.share.delay.headers", "true"));
        }
        String bootstrap = " --bootstrap " + clients().bootstrap();
        CommandRun.withInput("tomorrow\n", "produce reminders --delay 1d" + bootstrap)
                .succeeded();
        long sentMs = System.currentTimeMillis();
        CommandRun.withInput("soon\n", "produce reminders --delay 2s" + bootstrap)
                .succeeded();

        String out = CommandRun.of("consume reminders --queue reminding --max 1" + bootstrap)
                .succeeded();

        assertThat(out).isEqualTo("soon\n");
        assertThat(System.currentTimeMillis() - sentMs).isGreaterThanOrEqualTo(2000);
    }
}
