package barnabas.it.streams.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.streams.matrix.Checker.State;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CheckerTest {
    private static final Entry A = new Entry(0, 0, "a");
    private static final Entry B = new Entry(0, 1, "b");
    private static final Entry C = new Entry(0, 2, "c");
    private static final Entry Z = new Entry(2, 0, "z");
    private static final List<Entry> ALL = List.of(A, B, C, Z);
    private static final Map<Integer, Long> ENDS = Map.of(0, 3L, 2, 1L);

    private static List<String> found(Promise promise, Consumer<Checker> checks) {
        Checker checker = new Checker(promise, true, ALL);
        checks.accept(checker);
        return checker.violations().stream().map(Object::toString).toList();
    }

    private static List<String> ended(
            Promise promise, Map<Integer, Long> committed, List<Entry> processed, List<Entry> written) {
        return found(promise, checker -> checker.ended(new State(committed, processed, written)));
    }

    @ParameterizedTest
    @EnumSource
    void aGroupThatHandlesEachRecordOnceKeepsEveryPromise(Promise promise) {
        assertThat(found(promise, checker -> {
                    checker.ended(new State(Map.of(0, 1L), List.of(A, B), List.of(A)));
                    checker.ended(new State(ENDS, ALL, ALL));
                    checker.finished(new State(ENDS, ALL, ALL));
                    checker.resumed(Map.of(0, 2L), List.of(Z, C));
                    checker.reportedWritten(ALL, ALL);
                    checker.reportedCommitted(ALL, ENDS);
                }))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aChangedRecordOrResultIsFound(Promise promise) {
        List<Entry> changed = List.of(new Entry(0, 0, "z"));
        assertThat(ended(promise, Map.of(), changed, List.of())).containsExactly("CHANGED [0@0]");
        assertThat(ended(promise, Map.of(), List.of(A), changed)).containsExactly("CHANGED [0@0]");
    }

    @Test
    void aGapIsFoundBeforeAnythingIsCommitted() {
        assertThat(ended(Promise.FROM_THE_START, Map.of(), List.of(A, C), List.of()))
                .containsExactly("SKIPPED [0@1]");
    }

    @Test
    void aMissingLastRecordIsFoundWhenTheGroupHasFinished() {
        State state = new State(Map.of(), List.of(A, B, Z), List.of());
        assertThat(found(Promise.AT_LEAST_ONCE, checker -> checker.finished(state)))
                .containsExactly("SKIPPED [0@2]");
    }

    @Test
    void aCommitBeyondAnUnprocessedRecordIsFound() {
        assertThat(ended(Promise.AT_LEAST_ONCE, Map.of(0, 2L), List.of(A, Z), ALL))
                .containsExactly("COMMITTED_UNPROCESSED [0@1]");
    }

    @Test
    void aCommitBeyondAnUnwrittenResultIsFoundIfTheProgramWrites() {
        assertThat(ended(Promise.AT_LEAST_ONCE, ENDS, ALL, List.of(A, C, Z)))
                .containsExactly("COMMITTED_UNWRITTEN [0@1]");
        Checker onlyCommits = new Checker(Promise.AT_LEAST_ONCE, false, ALL);
        onlyCommits.ended(new State(ENDS, ALL, List.of()));
        assertThat(onlyCommits.violations()).isEmpty();
    }

    @Test
    void aCommitInAnEmptyPartitionIsFound() {
        assertThat(ended(Promise.AT_LEAST_ONCE, Map.of(1, 1L), ALL, ALL))
                .containsExactly("COMMITTED_BEYOND_THE_END [1@1]");
    }

    @Test
    void whatMayBeRepeatedDependsOnThePromise() {
        List<Entry> twice = List.of(A, B, B);
        assertThat(ended(Promise.AT_LEAST_ONCE, Map.of(), twice, twice)).isEmpty();
        assertThat(ended(Promise.AT_MOST_ONCE, Map.of(), twice, twice)).containsExactly("PROCESSED_TWICE [0@1]");
        assertThat(ended(Promise.EXACTLY_ONCE, Map.of(), twice, twice)).containsExactly("WRITTEN_TWICE [0@1]");
    }

    @Test
    void atMostOnceMayLoseRecords() {
        State state = new State(ENDS, List.of(A, C), List.of(A));
        assertThat(found(Promise.AT_MOST_ONCE, checker -> {
                    checker.ended(state);
                    checker.finished(state);
                }))
                .isEmpty();
    }

    @Test
    void aSuccessWithoutAllResultsOrCommitsIsFound() {
        assertThat(found(Promise.AT_LEAST_ONCE, checker -> {
                    checker.reportedWritten(List.of(A, B), List.of(A));
                    checker.reportedCommitted(List.of(A, B, Z), Map.of(0, 1L));
                }))
                .containsExactly("SUCCEEDED_UNWRITTEN [0@1]", "SUCCEEDED_UNCOMMITTED [0@1, 2@0]");
    }

    @Test
    void aSuccessorThatBeginsTooEarlyOrTooLateIsFound() {
        assertThat(found(Promise.AT_MOST_ONCE, checker -> checker.resumed(Map.of(0, 2L), List.of(B, C))))
                .containsExactly("READ_AGAIN [0@1]", "SKIPPED [2@0]");
    }
}
