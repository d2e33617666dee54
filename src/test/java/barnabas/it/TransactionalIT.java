package barnabas.it;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Transactions of the client with a Barnabas broker. */
@Tag("cluster")
@Tag("side-by-side")
class TransactionalIT extends TransactionalContract {
    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create();

    @Override
    protected String bootstrap() {
        return broker.bootstrap();
    }
}
