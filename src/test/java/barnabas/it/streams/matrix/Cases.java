package barnabas.it.streams.matrix;

import barnabas.it.streams.matrix.Case.Setting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses cases by a seed. {@code -Dstreams.seed=N} sets it. {@code -Dstreams.cases=REGEX} replaces each sample by all
 * cases whose names contain a match.
 */
final class Cases {
    static final long SEED = Long.getLong("streams.seed", new Random().nextInt(1_000_000));
    static final String SELECTED = System.getProperty("streams.cases");

    /** A second member gets only a part of the input. */
    private static final int RECORDS_OF_A_SECOND_MEMBER = 8;

    private Cases() {}

    /** Each source with each way that fits it, with each kind of work, and with each end that fits them. */
    static List<Case> all(Setting setting) {
        Input input = setting == Setting.SECOND_MEMBER ? Input.LONG : Input.SHORT;
        int records = setting == Setting.SECOND_MEMBER
                ? RECORDS_OF_A_SECOND_MEMBER
                : input.entries().size();
        Random random = new Random(SEED);
        List<Case> cases = new ArrayList<>();
        for (Reader reader : Reader.values()) {
            for (Way way : Way.fitting(reader)) {
                for (Work work : Work.values()) {
                    for (End end : End.values()) {
                        int record = end == End.COMPLETION ? records : 1 + random.nextInt(records);
                        if (end.fits(reader, way) && (setting != Setting.SECOND_MEMBER || reader != Reader.LIST)) {
                            cases.add(new Case(setting, input, reader, way, work, end, record, SEED));
                        }
                    }
                }
            }
        }
        Collections.shuffle(cases, random);
        return selected(cases);
    }

    /** Half of the matrix: each source with each way and each end, with one of the kinds of work. */
    static List<Case> alone() {
        return sample(Setting.ALONE, each -> List.of(List.of(each.reader(), each.way(), each.end())));
    }

    /** Each source with each end, and each way with each kind of work. */
    static List<Case> withASecondMember() {
        return sample(
                Setting.SECOND_MEMBER,
                each -> List.of(List.of(each.reader(), each.end()), List.of(each.way(), each.work())));
    }

    /** Each source with each way, and each end with each kind of work. */
    static List<Case> withAKilledBroker() {
        return sample(
                Setting.BROKER_KILLED,
                each -> List.of(List.of(each.reader(), each.way()), List.of(each.end(), each.work())));
    }

    /** Takes the cases that add the most features first, until the sample has every feature of the matrix. */
    private static List<Case> sample(Setting setting, Function<Case, List<?>> features) {
        List<Case> all = all(setting);
        if (SELECTED != null) {
            return all;
        }
        List<Case> sample = new ArrayList<>();
        Set<Object> covered = new HashSet<>();
        for (int wanted = features.apply(all.get(0)).size(); wanted > 0; wanted--) {
            for (Case each : all) {
                List<?> added = features.apply(each).stream()
                        .filter(feature -> !covered.contains(feature))
                        .toList();
                if (added.size() >= wanted) {
                    covered.addAll(added);
                    sample.add(each);
                }
            }
        }
        return sample;
    }

    /** A partition's stream with its own committer fails or is cancelled at each of its ten records. */
    static List<Case> atEveryRecord() {
        return selected(IntStream.rangeClosed(1, Input.TEN_RECORDS.entries().size())
                .boxed()
                .flatMap(record -> Stream.of(
                        ofOnePartition(Work.BLOCKING, End.FAILURE, record),
                        ofOnePartition(Work.BLOCKING, End.PARTITION_TAKE, record),
                        ofOnePartition(Work.ASYNCHRONOUS, End.PARTITION_ABORT, record)))
                .toList());
    }

    private static Case ofOnePartition(Work work, End end, int record) {
        return new Case(
                Setting.ALONE,
                Input.TEN_RECORDS,
                Reader.COMMITTABLE_STREAMS,
                Way.COMMITTER_SINK,
                work,
                end,
                record,
                SEED);
    }

    private static List<Case> selected(List<Case> cases) {
        return cases.stream().filter(each -> isSelected(each.name())).toList();
    }

    static boolean isSelected(String name) {
        return SELECTED == null || name.matches(".*(" + SELECTED + ").*");
    }
}
