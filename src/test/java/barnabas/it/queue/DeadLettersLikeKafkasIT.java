package barnabas.it.queue;

import barnabas.it.BrokerProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The dead letters of Barnabas, in the situations of {@link DeadLettersOnKafkaIT}. */
@Tag("kafka")
class DeadLettersLikeKafkasIT extends DeadLetterContract {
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
