package barnabas.server;

import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.model.BrokerId;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reports which brokers the cluster has, so that this broker forgets the others (rule W10). The records of removals
 * would not do: a snapshot does not have them, and after a start the log has some of brokers that have returned since.
 *
 * <p>An image counts only if it contains this start of the broker. An earlier one lacks brokers that joined later. Used
 * by one thread.
 */
final class RegisteredBrokers {
    private final BrokerId self;
    private final long incarnation;
    private final Consumer<Set<BrokerId>> listener;
    private Set<BrokerId> reported = Set.of();

    RegisteredBrokers(BrokerId self, long incarnation, Consumer<Set<BrokerId>> listener) {
        this.self = self;
        this.incarnation = incarnation;
        this.listener = listener;
    }

    void onImage(MetadataImage image) {
        BrokerImage registered = image.brokers().get(self);
        if (registered != null
                && registered.incarnation() == incarnation
                && !reported.equals(image.brokers().keySet())) {
            reported = Set.copyOf(image.brokers().keySet());
            listener.accept(reported);
        }
    }
}
