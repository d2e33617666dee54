package barnabas.log;

import barnabas.log.directory.ReplicaRecord.Vote;
import barnabas.model.Position;
import java.util.List;

/**
 * Where a log begins after its older part was deleted, and what Raft has to know of that part.
 *
 * @param position the first offset that can be read, and the epoch of the last batch before it
 * @param voters the voters at that point (rule L3). Empty while these are the initial voters of the partition
 */
public record LogOrigin(Position position, List<Vote> voters) {
    public LogOrigin {
        voters = List.copyOf(voters);
    }
}
