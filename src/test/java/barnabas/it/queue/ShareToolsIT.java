package barnabas.it.queue;

import barnabas.it.BrokerProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kafka's tools for share groups with Barnabas. */
@Tag("kafka")
class ShareToolsIT extends ShareToolsContract {
    @RegisterExtension
    private static final BrokerProcess broker = ShareBrokers.barnabas();

    @Override
    protected String bootstrap() {
        return broker.bootstrap();
    }

    @Override
    protected boolean isKafka() {
        return false;
    }
}
