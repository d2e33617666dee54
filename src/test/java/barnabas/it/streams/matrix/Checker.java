package barnabas.it.streams.matrix;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares what streams have processed, written and committed with the promise of their source. */
final class Checker {
    enum Anomaly {
        /** A record or its result differs from the input. */
        CHANGED,
        /** A record was not processed, although a later one was, or although the group has finished. */
        SKIPPED,
        /** The committed offset lies beyond a record that was not processed. */
        COMMITTED_UNPROCESSED,
        /** The committed offset lies beyond a record whose result was not written. */
        COMMITTED_UNWRITTEN,
        /** The committed offset lies beyond the partition's end. */
        COMMITTED_BEYOND_THE_END,
        PROCESSED_TWICE,
        WRITTEN_TWICE,
        /** A stream has reported success, but the result of a record that it had accepted was not written. */
        SUCCEEDED_UNWRITTEN,
        /** A stream has reported success, but the offset of a record that it had accepted was not committed. */
        SUCCEEDED_UNCOMMITTED,
        /** A successor has begun before the committed or stored offset. */
        READ_AGAIN
    }

    /** @param positions of the records, as {@code partition@offset} */
    record Violation(Anomaly anomaly, List<String> positions) {
        @Override
        public String toString() {
            return anomaly + " " + positions;
        }
    }

    /**
     * What all members of a group have done so far.
     *
     * @param committed by partition. It must be read BEFORE the two lists, which only grow
     * @param written the records whose results a reader of committed records sees
     */
    record State(Map<Integer, Long> committed, List<Entry> processed, List<Entry> written) {}

    private final Promise promise;
    private final boolean writes;
    private final List<Entry> input;
    private final List<Violation> violations = new ArrayList<>();

    /** @param writes whether the program writes a result for each record */
    Checker(Promise promise, boolean writes, List<Entry> input) {
        this.promise = promise;
        this.writes = writes;
        this.input = input;
    }

    List<Violation> violations() {
        return violations.stream().distinct().toList();
    }

    /** Checks what must hold whenever a member has ended, however it has ended. */
    void ended(State state) {
        report(
                Anomaly.CHANGED,
                Stream.concat(state.processed().stream(), state.written().stream())
                        .filter(entry -> !input.contains(entry)));
        report(
                Anomaly.COMMITTED_BEYOND_THE_END,
                state.committed().entrySet().stream()
                        .filter(commit -> commit.getValue() > size(commit.getKey()))
                        .map(commit -> new Entry(commit.getKey(), commit.getValue(), "")));
        if (promise == Promise.AT_MOST_ONCE) {
            report(Anomaly.PROCESSED_TWICE, repeated(state.processed()));
            return;
        }
        report(Anomaly.SKIPPED, missingIn(state.processed()).filter(followedBy(state.processed())));
        report(Anomaly.COMMITTED_UNPROCESSED, missingIn(state.processed()).filter(below(state.committed())));
        if (writes) {
            report(Anomaly.COMMITTED_UNWRITTEN, missingIn(state.written()).filter(below(state.committed())));
        }
        if (promise == Promise.EXACTLY_ONCE) {
            report(Anomaly.WRITTEN_TWICE, repeated(state.written()));
        }
    }

    /** Checks what must hold in addition when the group has read its input to the end. */
    void finished(State state) {
        if (promise != Promise.AT_MOST_ONCE) {
            report(Anomaly.SKIPPED, missingIn(state.processed()));
        }
    }

    /** Checks the records that a sink has accepted against what was written when it reported success. */
    void reportedWritten(List<Entry> accepted, List<Entry> written) {
        if (writes) {
            report(Anomaly.SUCCEEDED_UNWRITTEN, missingIn(written).filter(accepted::contains));
        }
    }

    /** Checks the records that a sink has accepted against what was committed when it reported success. */
    void reportedCommitted(List<Entry> accepted, Map<Integer, Long> committed) {
        report(
                Anomaly.SUCCEEDED_UNCOMMITTED,
                accepted.stream().filter(below(committed).negate()));
    }

    /** Checks that the only member of a group has processed the records from these offsets on, and no others. */
    void resumed(Map<Integer, Long> offsets, List<Entry> processed) {
        report(Anomaly.READ_AGAIN, processed.stream().filter(below(offsets)));
        // A transaction that was ending when the offsets were read may have moved them.
        if (promise != Promise.EXACTLY_ONCE) {
            report(Anomaly.SKIPPED, missingIn(processed).filter(below(offsets).negate()));
        }
    }

    private long size(int partition) {
        return input.stream().filter(entry -> entry.partition() == partition).count();
    }

    private Stream<Entry> missingIn(List<Entry> entries) {
        Set<String> present = entries.stream().map(Entry::position).collect(Collectors.toSet());
        return input.stream().filter(entry -> !present.contains(entry.position()));
    }

    private static Stream<Entry> repeated(List<Entry> entries) {
        Set<String> seen = new HashSet<>();
        return entries.stream().filter(entry -> !seen.add(entry.position()));
    }

    private static Predicate<Entry> below(Map<Integer, Long> offsets) {
        return entry -> entry.offset() < offsets.getOrDefault(entry.partition(), 0L);
    }

    private static Predicate<Entry> followedBy(List<Entry> entries) {
        return below(entries.stream().collect(Collectors.toMap(Entry::partition, Entry::offset, Math::max)));
    }

    private void report(Anomaly anomaly, Stream<Entry> entries) {
        List<String> positions = entries.map(Entry::position).distinct().toList();
        if (!positions.isEmpty()) {
            violations.add(new Violation(anomaly, positions));
        }
    }
}
