package barnabas.broker.queue;

import barnabas.model.TopicIdPartition;
import barnabas.queue.ShareResponse;
import java.nio.ByteBuffer;
import java.util.Map;

/** Where the response to a ShareFetch or a ShareAcknowledge goes. Its methods are called on another thread. */
public interface ShareReply {
    /** The bytes of records that the response may have now. */
    int recordBytesAvailable();

    /**
     * Sends the response.
     *
     * @param batches of the partitions with delivered records, and perhaps of others
     */
    void send(ShareResponse response, Map<TopicIdPartition, ByteBuffer> batches);

    void fail(Throwable cause);
}
