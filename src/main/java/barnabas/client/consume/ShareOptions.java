package barnabas.client.consume;

import java.time.Duration;

/**
 * How a member of a share group holds records.
 *
 * @param bufferRecords how many records it fetches ahead of demand, at most
 * @param expectedRecords how many records the stream will take in all, or {@link Long#MAX_VALUE}
 * @param maxProcessingTime how long it renews the lock of a record
 */
public record ShareOptions(int bufferRecords, long expectedRecords, Duration maxProcessingTime) {}
