package barnabas.gateway.data;

import barnabas.gateway.ApiRequest;
import barnabas.quota.QuotaType;
import barnabas.quota.Usage;
import java.util.concurrent.TimeUnit;

/** Limits what consumers with a quota get. The connection counts the bytes of the responses. */
record FetchQuota(Usage usage) {
    private static final QuotaType TYPE = QuotaType.CONSUMER_BYTE_RATE;

    /** The time for which a quota is measured. */
    private static final int WINDOW_SECONDS = 10;

    /** If this is not 0, the client has read too much, and gets no records for so long. */
    int throttleMs(ApiRequest<?> request) {
        if (!usage.isLimited(TYPE)) {
            return 0;
        }
        double seconds = usage.delaySeconds(TYPE, user(request), request.clientId(), System.nanoTime());
        return (int) Math.min(Integer.MAX_VALUE, Math.ceil(seconds * TimeUnit.SECONDS.toMillis(1)));
    }

    /** One response must not hold more than the client may read during the whole window. */
    int limit(ApiRequest<?> request, int maxBytes) {
        if (!usage.isLimited(TYPE)) {
            return maxBytes;
        }
        double perSecond = usage.limit(TYPE, user(request), request.clientId()).orElse(Double.POSITIVE_INFINITY);
        return (int) Math.min(maxBytes, perSecond * WINDOW_SECONDS);
    }

    private static String user(ApiRequest<?> request) {
        return request.permissions().client().principal().getName();
    }
}
