package barnabas.client.transaction;

import barnabas.client.net.Failure;
import org.apache.kafka.common.TopicPartition;

/** Connects the sender of records with the transaction that they belong to. */
public interface WriteGate {
    /** Whether records can be sent to this partition now. If not, the sender is asked to try again later. */
    boolean tryAdmit(TopicPartition partition);

    /** Records were not written, so the transaction cannot be committed. */
    void onLost(Failure failure);
}
