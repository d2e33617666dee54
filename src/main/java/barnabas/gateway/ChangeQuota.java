package barnabas.gateway;

import barnabas.metadata.CreatedTopic;
import barnabas.model.Outcome;
import barnabas.quota.QuotaType;
import barnabas.quota.Usage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;

/**
 * Limits how many partitions a client creates and deletes (KIP-599). After a change that exceeds the quota, further
 * ones are refused until the quota has made up for it. Clients that do not know the error for it have to wait instead.
 *
 * <p>A change counts BEFORE the controller gets it, so that concurrent requests cannot pass the quota together. If the
 * controller refuses it, it is taken back. One object belongs to one request, and one thread at a time may use it.
 */
public final class ChangeQuota {
    private static final QuotaType TYPE = QuotaType.CONTROLLER_MUTATION_RATE;

    private final Usage usage;
    private final String user;
    private final String clientId;
    private final boolean refuses;
    /** The partitions that were counted, by the name or id of their topic. */
    private final Map<Object, Integer> taken = new HashMap<>();

    private boolean exceeded;

    /** @param refuses false if the client does not know the error */
    public ChangeQuota(Usage usage, ApiRequest<?> request, boolean refuses) {
        this.usage = usage;
        this.user = request.permissions().client().principal().getName();
        this.clientId = request.clientId();
        this.refuses = refuses;
    }

    /** Whether the request may create or delete so many partitions of a topic. With none, it always may. */
    public Outcome tryAcquire(Object topic, int partitions) {
        if (partitions == 0 || !usage.isLimited(TYPE)) {
            return Outcome.DONE;
        }
        if (refuses && add(0) > 0) {
            exceeded = true;
            return Outcome.refused(Errors.THROTTLING_QUOTA_EXCEEDED, Errors.THROTTLING_QUOTA_EXCEEDED.message());
        }
        taken.put(topic, partitions);
        exceeded |= add(partitions) > 0 && !refuses;
        return Outcome.DONE;
    }

    /** The controller has answered. After a timeout the change may still happen, so it counts. */
    public void onOutcome(Object topic, Outcome outcome) {
        if (!outcome.succeeded() && outcome.error() != Errors.REQUEST_TIMED_OUT) {
            correct(topic, 0);
        }
    }

    /** The same for new topics, which count with the partitions that they really got. Returns its argument. */
    public List<CreatedTopic> onOutcome(List<CreatedTopic> topics) {
        for (CreatedTopic topic : topics) {
            if (topic.outcome().succeeded()) {
                correct(topic.name(), topic.partitions());
            } else {
                onOutcome(topic.name(), topic.outcome());
            }
        }
        return topics;
    }

    private void correct(Object topic, int partitions) {
        Integer counted = taken.remove(topic);
        if (counted != null) {
            add(partitions - counted);
        }
    }

    private double add(int partitions) {
        return usage.add(TYPE, user, clientId, partitions, System.nanoTime());
    }

    /** How long the client has to wait from now on, for the response. */
    public int throttleMs() {
        return exceeded ? (int) Math.min(Integer.MAX_VALUE, Math.ceil(add(0) * TimeUnit.SECONDS.toMillis(1))) : 0;
    }
}
