package barnabas.management.doctor;

import barnabas.events.Printable;
import barnabas.input.ShellWords;
import barnabas.management.tiering.TieringViews;
import barnabas.management.tiering.TieringViews.BrokerTiering;
import barnabas.management.tiering.TieringViews.TieredPartition;
import barnabas.management.tiering.WaitingReader;
import barnabas.tier.RemoteStatus.Conflict;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of {@code barnabas doctor} for tiered storage. A cluster without a store gets no line. */
record StoreChecks(DoctorReport findings) {
    private static final String STORE = "store";
    private static final int NAMED_MAX = 5;

    void run(ApiReader api) throws InterruptedException {
        try {
            TieringViews.Tiering tiering = api.get("/api/tiering", TieringViews.Tiering.class);
            check(tiering.brokers());
            if (!tiering.silent().isEmpty() && hasStore(tiering.brokers())) {
                findings.addUnchecked(STORE, "brokers " + tiering.silent() + " have not reported");
            }
        } catch (ApiReader.RequestFailed unavailable) {
            if (unavailable.status() != HttpURLConnection.HTTP_NOT_FOUND) { // as older brokers answer
                findings.addUnchecked(STORE, unavailable.sentence());
            }
        }
    }

    private void check(List<BrokerTiering> brokers) {
        checkAccess(brokers);
        first(brokers, BrokerTiering::damaged)
                .forEach(each -> findings.addProblem(
                        STORE, name(each) + ": " + Printable.of(String.valueOf(each.damage())), remedy(each)));
        first(brokers, BrokerTiering::waiting)
                .map(WaitingReader::of)
                .forEach(reader -> findings.addProblem(STORE, reader.finding(), reader.remedy()));
        String lagging = first(brokers, BrokerTiering::lagging)
                .map(each -> name(each) + " by " + each.lagSegments() + " segments")
                .collect(Collectors.joining(", "));
        if (!lagging.isEmpty()) {
            findings.addNote(
                    STORE,
                    "uploads lag, such as " + lagging,
                    "if that lasts, the disks fill: look for an open transaction or a slow store");
        }
        first(brokers, BrokerTiering::unknownTopics)
                .forEach(folder -> findings.addNote(
                        STORE,
                        Printable.of(folder) + " belongs to no topic, and is not marked as deleted",
                        "restore it with `barnabas remote restore`, or delete this folder"));
    }

    private static String remedy(TieredPartition damaged) {
        String verify = "`barnabas remote verify " + ShellWords.last(damaged.topic()) + "`";
        if (Conflict.OTHER_HISTORY.label().equals(damaged.conflict())) {
            return "the disks fill meanwhile. If the partition has one replica, stop its broker and run `barnabas cluster"
                    + " recover --unsafe`. Otherwise, `barnabas remote restore " + ShellWords.last(damaged.topic())
                    + "` saves the lost"
                    + " records. Then move each segment out of that folder whose second number, its end, is above "
                    + damaged.localStartOffset();
        }
        if (Conflict.COMPACTION.label().equals(damaged.conflict())) {
            return "restart the leader's broker, or run `barnabas cluster finalize`";
        }
        if (Conflict.TWO_HISTORIES.label().equals(damaged.conflict())) {
            return verify + " names both, and `barnabas remote restore --history N` restores one. Move the objects of"
                    + " the older history out of the store, and the newer one is served";
        }
        return verify + " names all damage; bring the objects back from a backup, or delete the records";
    }

    private void checkAccess(List<BrokerTiering> brokers) {
        Map<String, List<Integer>> failures = new TreeMap<>();
        brokers.stream()
                .filter(each -> each.failure() != null)
                .forEach(each -> failures.computeIfAbsent(each.failure(), any -> new ArrayList<>())
                        .add(each.broker()));
        failures.forEach((failure, ids) -> findings.addProblem(
                STORE,
                "brokers " + ids + ": " + Printable.of(failure),
                "mend the store, or correct the settings and restart;"
                        + " until then, disks fill and readers of old records wait"));
        if (failures.isEmpty() && hasStore(brokers)) {
            checkShared(brokers);
        }
    }

    private static boolean hasStore(List<BrokerTiering> brokers) {
        return brokers.stream().anyMatch(each -> each.store() != null);
    }

    private void checkShared(List<BrokerTiering> brokers) {
        String unshared = brokers.stream()
                .filter(each -> each.store() == null || !each.notSharedWith().isEmpty())
                .limit(NAMED_MAX)
                .map(each -> each.store() == null
                        ? "broker " + each.broker() + " has no store"
                        : "brokers " + each.notSharedWith() + " do not see the store of broker " + each.broker())
                .collect(Collectors.joining("; "));
        if (unshared.isEmpty()) {
            findings.addOk(
                    STORE,
                    Printable.of(String.valueOf(brokers.get(0).store())) + ", tiered partitions: "
                            + brokers.stream()
                                    .mapToInt(BrokerTiering::partitions)
                                    .sum());
        } else {
            findings.addProblem(
                    STORE,
                    unshared,
                    "give all brokers the same tiering.store; until then, no local segment is deleted");
        }
    }

    private static <T> Stream<T> first(List<BrokerTiering> brokers, Function<BrokerTiering, List<T>> items) {
        return brokers.stream().map(items).flatMap(List::stream).limit(NAMED_MAX);
    }

    private static String name(TieredPartition partition) {
        return partition.topic() + "-" + partition.partition();
    }
}
