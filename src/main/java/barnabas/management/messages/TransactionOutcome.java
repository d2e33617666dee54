package barnabas.management.messages;

import java.util.Locale;

/** What a consumer of committed records learns of a record's transaction. */
public enum TransactionOutcome {
    COMMITTED,
    ABORTED,
    /** The record is at or behind the first offset of an open transaction. */
    PENDING,
    UNKNOWN;

    /** As JSON has it. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    static TransactionOutcome of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
