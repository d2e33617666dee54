package barnabas.consensus;

import barnabas.model.Starts;
import org.jspecify.annotations.Nullable;

/**
 * The part of a replica's state that must survive a restart. It is stored in {@code state.log} (rule L4).
 *
 * @param term the latest epoch that it knows
 * @param vote the replica that it voted for in this epoch
 * @param starts the offsets below which records are deleted (rules M6, U5)
 */
public record HardState(int term, @Nullable ReplicaId vote, Starts starts) {
    public static final HardState NEW = new HardState(0, null, Starts.ZERO);
}
