package barnabas.transaction;

import org.jspecify.annotations.Nullable;

/**
 * A record of {@code __transaction_state}.
 *
 * @param state null for a tombstone
 */
public record TransactionRecord(
        String transactionalId, @Nullable TransactionState state) {}
