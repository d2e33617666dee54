package barnabas.client.consume;

import java.time.Duration;

/**
 * How a member of a share group holds records.
 *
 * @param bufferRecords how many records it fetches ahead of demand, at most
 * @param maxProcessingTime how long it renews the lock of a record
 */
public record ShareOptions(int bufferRecords, Duration maxProcessingTime) {}
