package barnabas.management.doctor;

import barnabas.events.Printable;
import barnabas.input.ShellWords;
import barnabas.management.mirrors.MirrorViews;
import barnabas.management.mirrors.MirrorViews.Mirror;
import barnabas.management.mirrors.MirrorViews.MirrorPartition;
import barnabas.management.mirrors.MirrorViews.MirrorSummary;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The checks of {@code barnabas doctor} for mirrors. A cluster without one gets no line. */
record MirrorChecks(DoctorReport findings) {
    /** Elections and restarts of the source cause shorter waits. */
    private static final double LAG_MAX_SECONDS = 60;

    private static final int NAMED_MAX = 5;

    void run(ApiReader api) throws InterruptedException {
        try {
            for (MirrorSummary mirror :
                    api.get("/api/mirrors", MirrorViews.Mirrors.class).mirrors()) {
                check(api.get("/api/mirrors/" + mirror.name(), Mirror.class));
            }
        } catch (ApiReader.RequestFailed unavailable) {
            if (unavailable.status() != HttpURLConnection.HTTP_NOT_FOUND) { // as older brokers answer
                findings.addUnchecked("mirrors", unavailable.sentence());
            }
        }
    }

    void check(Mirror mirror) {
        int before = findings.all().size();
        String what = "mirror " + mirror.mirror().name();
        String describe =
                "`barnabas mirror describe " + ShellWords.last(mirror.mirror().name()) + "`";
        mirror.fileFaults().stream()
                .limit(NAMED_MAX)
                .forEach(fault -> findings.addProblem(
                        what,
                        Printable.of(fault),
                        "give each broker the same file: this one copies nothing when it leads"));
        mirror.problems().stream()
                .filter(problem -> Set.of("conflict", "refused").contains(problem.kind()))
                .limit(NAMED_MAX)
                .forEach(problem -> findings.addProblem(
                        what,
                        Printable.of(problem.topic() + " is not copied: " + problem.reason()),
                        mirror.mirror().promoted()
                                ? "copy it with another mirror, and delete this one"
                                : "remove the cause, or exclude the topic with `barnabas mirror set`"));
        mirror.problems().stream()
                .filter(problem -> problem.kind().equals(MirrorViews.SCHEMA_CONFLICT))
                .limit(NAMED_MAX)
                .forEach(problem -> findings.addProblem(
                        what,
                        Printable.of(problem.topic() + ": " + problem.reason()),
                        "do that before applications read the topic here"));
        if (mirror.sourceFailure() != null) {
            findings.addProblem(
                    what,
                    Printable.of(mirror.sourceFailure()),
                    "bring the source back, or promote the mirror with --force if it is lost");
        }
        checkPartitions(what, describe, mirror.partitions());
        mirror.promotions().stream()
                .filter(promotion -> !Objects.equals(promotion.lostSeconds(), 0.0))
                .limit(NAMED_MAX)
                .forEach(promotion -> findings.addNote(
                        what, promotion.summary(), describe + " shows each partition, until you delete the mirror"));
        if (mirror.groupsAgeSeconds() != null && mirror.groupsAgeSeconds() > LAG_MAX_SECONDS) {
            findings.addProblem(
                    what,
                    "the offsets of groups were last copied "
                            + mirror.groupsAgeSeconds().longValue() + " s ago",
                    describe + " names the cause; after a forced promotion, groups would read that much again");
        }
        if (findings.all().size() == before) {
            findings.addOk(what, summary(mirror));
        } else if (mirror.mirror().mirroredTopics() > 0) {
            findings.addNote(what, summary(mirror), describe + " shows each partition");
        }
    }

    private void checkPartitions(String what, String describe, List<MirrorPartition> all) {
        named(all, each -> each.state().equals(MirrorViews.STOPPED))
                .ifPresent(stopped -> findings.addProblem(
                        what,
                        "partitions have stopped: " + stopped,
                        "keep the topic with `barnabas mirror promote --force`, or delete it here to copy it anew"));
        named(all, each -> each.state().equals(MirrorViews.WAITING) && !isRecent(each))
                .ifPresent(waiting -> findings.addProblem(
                        what,
                        "partitions wait, and may lack more than a minute: " + waiting,
                        "remove the cause, and the copy goes on by itself; " + describe + " shows all partitions"));
        named(all, each -> each.state().equals(MirrorViews.COPYING) && !isRecent(each))
                .ifPresent(behind -> findings.addNote(
                        what,
                        "partitions are more than a minute behind: " + behind,
                        "that is normal in a first copy; " + describe + " shows the time left"));
        named(all, each -> each.state().equals(MirrorViews.PROMOTING))
                .ifPresent(promoting -> findings.addProblem(
                        what,
                        "the promotion is not complete: " + promoting,
                        "it takes seconds; if it lasts, start a majority of each partition's replicas"));
    }

    private static boolean isRecent(MirrorPartition partition) {
        return partition.lagSeconds() != null && partition.lagSeconds() <= LAG_MAX_SECONDS;
    }

    /** Their number, and the first one with its reason. */
    private static Optional<String> named(List<MirrorPartition> all, Predicate<MirrorPartition> condition) {
        List<MirrorPartition> found = all.stream().filter(condition).toList();
        return found.stream()
                .findFirst()
                .map(first -> found.size() + ", such as " + first.topic() + "-" + first.partition()
                        + (first.reason() == null ? "" : ": " + Printable.of(first.reason())));
    }

    private static String summary(Mirror mirror) {
        return "topics that it copies: " + mirror.mirror().mirroredTopics() + ". "
                + mirror.progress().summary();
    }
}
