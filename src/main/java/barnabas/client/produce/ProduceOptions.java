package barnabas.client.produce;

/**
 * How records are sent.
 *
 * @param codec none, gzip, snappy, lz4 or zstd
 * @param batchBytes size of a full batch
 * @param lingerMs how long a batch that is not full waits for more records
 * @param requestBytesMax size limit of a request, and of a single record
 * @param deliveryTimeoutMs time limit from the arrival of a record to its acknowledgement
 * @param waitForQuota whether that limit begins anew when the broker ends a pause that a quota has caused
 * @param requestTimeoutMs time limit for the response to one request
 * @param topicTimeoutMs how long a record waits for the metadata of its topic, or for its partition to appear there
 * @param acks -1, 1 or 0
 * @param idempotent whether brokers recognize repeated batches; requires {@code acks} to be -1
 * @param inFlightMax limit of requests to one broker without a response
 * @param createTopics whether a request for the metadata of an unknown topic may create it
 */
public record ProduceOptions(
        String codec,
        int batchBytes,
        long lingerMs,
        int requestBytesMax,
        long deliveryTimeoutMs,
        boolean waitForQuota,
        long requestTimeoutMs,
        long topicTimeoutMs,
        short acks,
        boolean idempotent,
        int inFlightMax,
        boolean createTopics) {
    public ProduceOptions {
        if (idempotent && (acks != -1 || inFlightMax > 5)) {
            throw new IllegalArgumentException(
                    "idempotence requires acks=-1 (all) and at most 5 requests in flight, not acks=" + acks + " and "
                            + inFlightMax);
        }
    }
}
