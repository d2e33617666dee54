package barnabas.group;

import barnabas.group.ConsumerGroupRecord.Forgotten;
import barnabas.group.ConsumerGroupRecord.Kind;
import barnabas.group.GroupRecord.OffsetCommitted;
import barnabas.group.GroupRecord.OffsetForgotten;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A partition of {@code __consumer_offsets} in memory, with what is committed. Compaction follows the rules for
 * transactions (rules X33 and X34).
 */
final class GroupLog {
    /**
     * A record or the marker of a transaction.
     *
     * @param producer the producer whose transaction the entry belongs to; null for none
     * @param record null for a marker
     * @param commit whether a marker commits the transaction
     */
    private record Entry(
            long offset,
            @Nullable TransactionalProducer producer,
            @Nullable GroupRecord record,
            boolean commit) {
        boolean isMarkerOf(@Nullable TransactionalProducer other) {
            return record == null && producer != null && other != null && producer.id() == other.id();
        }
    }

    /** In the order of their offsets. */
    private final List<Entry> entries = new ArrayList<>();

    private long endOffset;

    /** Takes offsets for so many records. They may be added later. Returns the first. */
    long reserve(int records) {
        endOffset += records;
        return endOffset - records;
    }

    void add(long firstOffset, Write write) {
        long offset = firstOffset;
        for (GroupRecord record : write.records()) {
            GroupRecord stored = record instanceof OffsetCommitted committed ? committed.writtenAt(offset) : record;
            add(new Entry(offset, write.producer(), stored, false));
            offset++;
        }
    }

    void addEnd(long offset, long producerId, boolean commit) {
        add(new Entry(offset, new TransactionalProducer(producerId, (short) 0), null, commit));
    }

    private void add(Entry entry) {
        int at = entries.size();
        while (at > 0 && entries.get(at - 1).offset() > entry.offset()) {
            at--;
        }
        entries.add(at, entry);
    }

    /** The offset after the last record. */
    long nextOffset() {
        return entries.isEmpty() ? 0 : entries.getLast().offset() + 1;
    }

    GroupLog copy() {
        GroupLog copy = new GroupLog();
        copy.entries.addAll(entries);
        copy.endOffset = endOffset;
        return copy;
    }

    List<GroupRecord> records() {
        return entries.stream().map(Entry::record).filter(Objects::nonNull).toList();
    }

    void replayTo(Groups groups) {
        for (Entry entry : entries) {
            if (entry.record() == null) {
                groups.replayEnd(entry.producer().id(), entry.commit());
            } else if (entry.producer() != null) {
                groups.replay(entry.record(), entry.producer());
            } else {
                groups.replay(entry.record());
            }
        }
    }

    /** Keeps the last committed record of each key, below the last stable offset. Removes tombstones too. */
    void compact() {
        long lastStable = lastStableOffset();
        Map<Object, Long> latest = new HashMap<>();
        for (Entry entry : entries) {
            if (entry.offset() < lastStable && entry.record() != null && !isAborted(entry)) {
                latest.put(key(entry.record()), entry.offset());
            }
        }
        entries.removeIf(entry -> entry.offset() < lastStable
                && entry.record() != null
                && (isAborted(entry)
                        || isTombstone(entry.record())
                        || latest.get(key(entry.record())) > entry.offset()));
        Set<Long> needed = new HashSet<>();
        entries.stream().filter(entry -> entry.record() != null).forEach(entry -> {
            Entry marker = markerOf(entry);
            if (marker != null) {
                needed.add(marker.offset());
            }
        });
        entries.removeIf(entry -> entry.record() == null && !needed.contains(entry.offset()));
    }

    private long lastStableOffset() {
        return entries.stream()
                .filter(entry -> entry.record() != null && entry.producer() != null && markerOf(entry) == null)
                .mapToLong(Entry::offset)
                .findFirst()
                .orElse(endOffset);
    }

    private boolean isAborted(Entry entry) {
        Entry marker = markerOf(entry);
        return marker != null && !marker.commit();
    }

    /** The marker that ends the transaction of a record. Null if it belongs to none, or to an open one. */
    private @Nullable Entry markerOf(Entry entry) {
        return entries.stream()
                .filter(later -> later.offset() > entry.offset() && later.isMarkerOf(entry.producer()))
                .findFirst()
                .orElse(null);
    }

    private static boolean isTombstone(GroupRecord record) {
        return record instanceof OffsetForgotten
                || record instanceof GroupRecord.ClassicGroupForgotten
                || (record instanceof ShareMembership membership
                        && membership.record() instanceof ConsumerGroupRecord.Forgotten)
                || (record instanceof ShareStateRecord.Base base && base.ranges() == null)
                || (record instanceof ShareStateRecord.Head head && head.state() == null);
    }

    private static Object key(GroupRecord record) {
        if (record instanceof OffsetCommitted committed) {
            return List.of(committed.group(), committed.partition());
        }
        if (record instanceof OffsetForgotten forgotten) {
            return List.of(forgotten.group(), forgotten.partition());
        }
        if (record instanceof ShareStateRecord state) {
            return List.of(state.getClass(), state.group(), state.partition());
        }
        if (record instanceof ShareMembership membership) {
            return new ShareMembership(tombstoneOf(membership.record()));
        }
        return record instanceof ConsumerGroupRecord ? record : record.group();
    }

    private static ConsumerGroupRecord tombstoneOf(ConsumerGroupRecord record) {
        String group = record.group();
        return switch (record) {
            case ConsumerGroupRecord.MemberSubscribed subscribed ->
                new Forgotten(group, Kind.MEMBER, subscribed.member().id());
            case ConsumerGroupRecord.MemberTargeted targeted -> new Forgotten(group, Kind.TARGET, targeted.memberId());
            case ConsumerGroupRecord.MemberReconciled reconciled ->
                new Forgotten(group, Kind.CURRENT, reconciled.memberId());
            case ConsumerGroupRecord.AssignmentComputed _ -> new Forgotten(group, Kind.ASSIGNMENT, "");
            default ->
                record instanceof ConsumerGroupRecord.EpochBumped ? new Forgotten(group, Kind.GROUP, "") : record;
        };
    }
}
