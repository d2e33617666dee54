package barnabas.group;

import barnabas.group.ShareStateRecord.Base;
import barnabas.group.ShareStateRecord.Head;
import barnabas.model.OpenedShare;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The stored share partitions of one group, and the tokens that fence their leaders (rules Q6 and Q7). Decisions count
 * the writes that are under way. So no write has to wait for the result of another, and all can share a batch.
 */
final class ShareStates {
    private static final ByteBuffer NO_RANGES = ByteBuffer.allocate(0);

    /** The two records of a share partition. */
    private static final class Stored {
        private @Nullable ByteBuffer base;
        private @Nullable ShareState head;

        private void apply(ShareStateRecord record) {
            if (record instanceof Base next) {
                base = next.ranges();
            } else if (record instanceof Head next) {
                head = next.state();
            }
        }

        private @Nullable ShareState state() {
            return head == null ? null : head.withBase(base == null ? NO_RANGES : base);
        }
    }

    private static final class Entry {
        private final Stored committed = new Stored();
        /** What is stored when all writes under way are committed. */
        private final Stored latest = new Stored();

        private int recordsUnderWay;
        /** Whether a reset or a deletion is under way. */
        private boolean replacing;
    }

    private final String group;
    private final Map<TopicIdPartition, Entry> entries = new HashMap<>();

    ShareStates(String group) {
        this.group = group;
    }

    /** Whether nothing is stored, and no write is under way. */
    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Whether a share partition has a state, or gets one with a write that is under way. */
    boolean has(TopicIdPartition partition) {
        return latest(partition) != null;
    }

    /** The state without its base, when all writes under way are committed. Null if there is none. */
    @Nullable ShareState latest(TopicIdPartition partition) {
        Entry entry = entries.get(partition);
        return entry == null ? null : entry.latest.head;
    }

    /** The share partitions of which something is stored or being written. */
    Set<TopicIdPartition> partitions() {
        return Set.copyOf(entries.keySet());
    }

    /** The same for one topic. */
    Set<TopicIdPartition> partitionsOf(Uuid topicId) {
        return entries.keySet().stream()
                .filter(partition -> partition.topicId().equals(topicId))
                .collect(Collectors.toSet());
    }

    /** The committed states, without those of deleted topics. */
    Map<TopicIdPartition, ShareState> committed(Topics topics) {
        Map<TopicIdPartition, ShareState> states = new HashMap<>();
        entries.forEach((partition, entry) -> {
            ShareState state = entry.committed.state();
            if (state != null && topics.of(partition.topicId()) != null) {
                states.put(partition, state);
            }
        });
        return states;
    }

    // Decisions

    /** Gives a share partition a new token. The caller has checked that it may be opened. */
    void open(long ticket, ShareStateRequest.Open open, long token, StepBuilder out) {
        Entry entry = entries.get(open.partition());
        if (entry != null && entry.replacing) {
            // If the reset fails, this write must not store its offset all the same.
            out.answer(ticket, open.refused(Errors.COORDINATOR_LOAD_IN_PROGRESS));
            return;
        }
        ShareState before = entry == null ? null : entry.latest.state();
        ShareState state = before == null ? ShareState.at(open.initialOffset(), token) : before.withToken(token);
        write(open.partition(), state, new Answer(ticket, new OpenedShare(Errors.NONE, state)), out);
    }

    void save(long ticket, ShareStateRequest.Save save, StepBuilder out) {
        Entry entry = entries.get(save.partition());
        ShareState current = entry == null ? null : entry.latest.head;
        if (current == null || current.token() != save.state().token()) {
            out.answer(ticket, Errors.FENCED_STATE_EPOCH);
        } else if (save.state().sequence() <= current.sequence()) {
            out.answer(ticket, Errors.INVALID_REQUEST);
        } else {
            write(save.partition(), save.state(), new Answer(ticket, Errors.NONE), out);
        }
    }

    private void write(TopicIdPartition partition, ShareState state, Answer answer, StepBuilder out) {
        out.write(new Write(group, false, records(partition, state), List.of(answer)));
    }

    /** The records that store a state. */
    List<GroupRecord> records(TopicIdPartition partition, ShareState state) {
        return state.base() == null
                ? List.of(new Head(group, partition, state))
                : List.of(new Base(group, partition, state.base()), new Head(group, partition, state.withBase(null)));
    }

    /** The records that delete share partitions. */
    List<GroupRecord> tombstones(Set<TopicIdPartition> partitions) {
        return partitions.stream()
                .<GroupRecord>mapMulti((partition, records) -> {
                    records.accept(new Base(group, partition, null));
                    records.accept(new Head(group, partition, null));
                })
                .toList();
    }

    // Records

    /** Replays a committed record while the partition is loaded. */
    void load(ShareStateRecord record) {
        Entry entry = entryOf(record);
        entry.committed.apply(record);
        settle(record.partition(), entry);
    }

    void onWriteBegan(Write write) {
        for (GroupRecord each : write.records()) {
            if (each instanceof ShareStateRecord record) {
                Entry entry = entryOf(record);
                entry.latest.apply(record);
                entry.recordsUnderWay++;
                entry.replacing |= write.exclusive();
            }
        }
    }

    /** @param committed false if nothing of the write was appended */
    void onWriteEnded(Write write, boolean committed) {
        for (GroupRecord each : write.records()) {
            if (each instanceof ShareStateRecord record) {
                Entry entry = entryOf(record);
                if (committed) {
                    entry.committed.apply(record);
                }
                if (--entry.recordsUnderWay == 0) {
                    settle(record.partition(), entry);
                }
            }
        }
    }

    private Entry entryOf(ShareStateRecord record) {
        return entries.computeIfAbsent(record.partition(), partition -> new Entry());
    }

    /** No write is under way. Those that have failed are forgotten. */
    private void settle(TopicIdPartition partition, Entry entry) {
        entry.latest.base = entry.committed.base;
        entry.latest.head = entry.committed.head;
        entry.replacing = false;
        if (entry.committed.base == null && entry.committed.head == null) {
            entries.remove(partition);
        }
    }
}
