package barnabas.log;

import barnabas.log.directory.ReplicaRecord.Vote;
import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.List;

/**
 * Where a log begins after its older part was deleted, and what Raft has to know of that part.
 *
 * @param position the local start, and the epoch of the last batch before it
 * @param voters the voters at that point (rule L3). Empty while these are the initial voters of the partition
 * @param explicitLogStart see {@link Starts}
 */
public record LogOrigin(Position position, List<Vote> voters, long explicitLogStart) {
    public LogOrigin {
        voters = List.copyOf(voters);
    }

    /** For a log that has no records in a store. */
    public LogOrigin(Position position, List<Vote> voters) {
        this(position, voters, Starts.SAME);
    }
}
