package barnabas.client;

import akka.Done;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A record of a share group, which is locked for this consumer until the stream accepts, releases or rejects it.
 * Messages may be acknowledged in any order and from any thread.
 *
 * <p>Each of the three methods returns a stage that completes when the broker has confirmed the acknowledgement. The
 * acknowledgement is sent whether or not the stream waits for the stage. The stage fails with a {@link ClientException}
 * if the lock is lost, as after a change of the leader, or if the confirmation does not arrive. The source continues,
 * and the record may be delivered again. Only the first call counts: repeating it returns the same stage, and one of the
 * other two fails.
 */
public final class ShareMessage<K, V> {
    private record Decision(AcknowledgeType type, CompletionStage<Done> confirmed) {}

    private final ConsumerRecord<K, V> record;
    private final int deliveryCount;
    private final Function<AcknowledgeType, CompletionStage<Done>> send;
    private @Nullable Decision decision;

    ShareMessage(
            ConsumerRecord<K, V> record, int deliveryCount, Function<AcknowledgeType, CompletionStage<Done>> send) {
        this.record = record;
        this.deliveryCount = deliveryCount;
        this.send = send;
    }

    public ConsumerRecord<K, V> record() {
        return record;
    }

    /** 1 at the first delivery. Each release and each expired lock adds one. */
    public int deliveryCount() {
        return deliveryCount;
    }

    /** The record is processed. After the confirmation, the group never gets it again. */
    public CompletionStage<Done> accept() {
        return acknowledge(AcknowledgeType.ACCEPT);
    }

    /** The record should be delivered again, to any member, unless it has reached the group's limit of deliveries. */
    public CompletionStage<Done> release() {
        return acknowledge(AcknowledgeType.RELEASE);
    }

    /** The record cannot be processed. It becomes a dead letter if the group has a topic for them. */
    public CompletionStage<Done> reject() {
        return acknowledge(AcknowledgeType.REJECT);
    }

    private synchronized CompletionStage<Done> acknowledge(AcknowledgeType type) {
        if (decision == null) {
            decision = new Decision(type, send.apply(type));
        }
        if (decision.type() == type) {
            return decision.confirmed();
        }
        TopicPartition partition = new TopicPartition(record.topic(), record.partition());
        String message = "record partition=" + partition + " offset=" + record.offset()
                + " is already acknowledged with " + decision.type();
        return CompletableFuture.failedFuture(ClientException.giveUp(message, partition, record.offset(), null));
    }

    @Override
    public String toString() {
        return "ShareMessage(" + record.topic() + "-" + record.partition() + "@" + record.offset() + ", deliveryCount="
                + deliveryCount + ")";
    }
}
