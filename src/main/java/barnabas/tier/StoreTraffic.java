package barnabas.tier;

import java.util.concurrent.atomic.LongAdder;

/** What a topic has moved between this broker and the store, since the broker's start. Thread-safe. */
public record StoreTraffic(
        LongAdder copiedBytes,
        LongAdder fetchedBytes,
        LongAdder copyErrors,
        LongAdder fetchErrors,
        LongAdder deleteErrors) {
    StoreTraffic() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }
}
