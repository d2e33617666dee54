package barnabas.simulation;

import barnabas.consensus.Input;
import barnabas.consensus.Message;
import barnabas.model.Starts;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Rule M7: checks that no follower misses a tombstone. A batch from below a leader's removed tombstones may lack one for any
 * earlier record. So all earlier batches of the follower must have come from the same state of that leader's log.
 */
final class Tombstones {
    private final IdentityHashMap<Message, Disk.Compacted> readFrom = new IdentityHashMap<>();
    private long copies;
    private boolean areRemoved;

    /** Compacts the log of a replica, which can remove tombstones only from what is committed. */
    void remove(Node node, long below) {
        areRemoved = true;
        node.disk().tombstonesBelow = Math.max(node.disk().tombstonesBelow, below);
        node.driver().input(new Input.TombstonesRemoved(node.disk().tombstonesBelow));
    }

    boolean areRemoved() {
        return areRemoved;
    }

    void read(Message.Append append, Disk ofLeader) {
        if (append.previous().endOffset() < ofLeader.tombstonesBelow) {
            readFrom.put(append, new Disk.Compacted(append.term(), ofLeader.tombstonesBelow));
        }
    }

    /** @param earlier the follower's log before the append */
    void copied(Message message, Entry entry, List<Entry> earlier, Disk disk, Starts own) {
        Disk.Compacted source = readFrom.get(message);
        if (source == null || entry.batch().baseOffset() >= source.tombstonesBelow()) {
            return;
        }
        long start =
                Math.max(own.localStart(), ((Message.Append) message).starts().localStart());
        for (Entry before : earlier) {
            if (before.batch().baseOffset() >= start && !source.equals(disk.copiedFrom.get(before))) {
                throw new AssertionError("M7: " + disk.self + " copies " + entry.batch() + " from " + source
                        + ", and may miss a tombstone for " + before.batch() + " from " + disk.copiedFrom.get(before));
            }
        }
        disk.copiedFrom.put(entry, source);
        copies++;
    }

    /** How many batches were copied from below removed tombstones. */
    long copies() {
        return copies;
    }
}
