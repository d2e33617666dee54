package barnabas.client;

/**
 * When a commit counts as done: the values of {@link CommitterSettings.CommitDelivery}, under Alpakka Kafka's names.
 */
public sealed interface CommitDelivery permits CommitterSettings.CommitDelivery {
    /** When the broker has acknowledged the commit. If it fails, the stream fails. */
    static CommitDelivery waitForAck() {
        return CommitterSettings.CommitDelivery.WAIT_FOR_ACK;
    }

    /** When the commit is sent. If it fails, the client only logs a warning. */
    static CommitDelivery sendAndForget() {
        return CommitterSettings.CommitDelivery.SEND_AND_FORGET;
    }
}
