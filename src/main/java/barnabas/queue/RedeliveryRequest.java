package barnabas.queue;

import java.util.List;

/** What {@code barnabas group redeliver} asks of the leader of one share partition. */
public sealed interface RedeliveryRequest {
    /** Makes the records of dead letters available again (rule Q31). */
    record Offsets(List<Long> offsets) implements RedeliveryRequest {}

    /** Makes at most so many failed records available again, or forgets them if {@code discards} (rule Q42). */
    record Failed(int max, boolean discards) implements RedeliveryRequest {}
}
