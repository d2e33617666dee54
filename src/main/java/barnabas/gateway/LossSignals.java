package barnabas.gateway;

import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Tells the client of one connection of each loss of a silent broker, once (rule C9). The connection's thread calls it,
 * and the responses are changed on any thread.
 */
final class LossSignals {
    private static final short METADATA_ERROR_SINCE = 13;

    private final Losses losses;
    private final boolean rebootstrapsProducers;

    /** The number of the last loss that is older than the connection, or that its client was told of. */
    private volatile long told;

    /** Null unless a producer is being told. */
    private @Nullable ProducerSignal producer;

    LossSignals(Losses losses, boolean rebootstrapsProducers) {
        this.losses = losses;
        this.rebootstrapsProducers = rebootstrapsProducers;
        this.told = losses.count();
    }

    /**
     * Answers a request with a signal, or arranges for a signal in the handler's response, if one is due.
     *
     * @return whether the request is answered
     */
    boolean answersInstead(ApiRequest<?> request, PendingRequest pending) {
        long newest = losses.count();
        if (told == newest) {
            return false;
        }
        ApiMessage body = request.body();
        ConsumerSignals consumers = new ConsumerSignals(losses, told);
        if (!losses.hasRecentAfter(told)) {
            markTold(newest);
        } else if (body instanceof FetchRequestData fetch) {
            FetchResponseData signal = consumers.responseTo(request, fetch);
            if (signal != null) {
                markTold(newest);
                pending.send(signal);
                return true;
            }
        } else if (body instanceof ShareFetchRequestData && request.isFromJavaClient()) {
            pending.amend(response -> {
                if (consumers.addNewLeaders((ShareFetchResponseData) response)) {
                    told = newest;
                }
            });
        } else if (body instanceof ProduceRequestData produce && rebootstrapsProducers) {
            producer = producer == null ? new ProducerSignal(losses, told) : producer;
            return producer.refuses(request, produce, pending);
        } else if (body instanceof MetadataRequestData && shouldBootstrapAgain(request)) {
            markTold(newest);
            // The response keeps its content, for a producer with metadata.recovery.strategy=none.
            pending.amend(
                    response -> ((MetadataResponseData) response).setErrorCode(Errors.REBOOTSTRAP_REQUIRED.code()));
        }
        return false;
    }

    /** The producer may ask this broker after another one has refused its request. */
    private boolean shouldBootstrapAgain(ApiRequest<?> request) {
        return request.version() >= METADATA_ERROR_SINCE && producer != null && producer.shouldBootstrapAgain();
    }

    private void markTold(long loss) {
        told = loss;
        producer = null;
    }
}
