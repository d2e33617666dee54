package barnabas.it.queue;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** What the tests that run with both brokers have in common: each gets a queue of its own. */
abstract class ShareContract {
    protected TestQueue queue;

    protected abstract String bootstrap();

    /** Each use is a row of "Share groups" in {@code docs/reference/compatibility.md}. */
    protected abstract boolean isKafka();

    @BeforeEach
    void createTheQueue() throws Exception {
        queue = new TestQueue(bootstrap());
    }

    @AfterEach
    void closeTheClients() {
        queue.close();
    }
}
