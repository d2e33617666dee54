package barnabas.management.doctor;

import barnabas.input.ShellWords;
import barnabas.management.doctor.DoctorViews.Finding;
import barnabas.metadata.BrokerRemoval;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The results of {@code barnabas doctor} so far, in the order of the checks. */
public final class DoctorReport {
    /** A disk with a smaller free share is reported. */
    private static final double FREE_MIN = 0.1;

    /** Clocks that certainly differ by more than this are reported. */
    private static final double SKEW_MAX_MS = 1000;

    private static final double MS_PER_SECOND = 1000;

    private static final double GIB = 1 << 30;
    private static final int NAMED_MAX = 5;

    /** The fewest replicas that go on after one has failed. */
    private static final int SAFE_FACTOR = 3;

    /**
     * Partitions with the same fault.
     *
     * @param first the names of the first ones, or of all
     */
    public record Affected(int count, SortedSet<String> first) {
        public static Affected all(SortedSet<String> names) {
            return new Affected(names.size(), names);
        }

        /** The first few names. */
        public String abbreviated() {
            return Stream.concat(
                            first.stream().limit(NAMED_MAX),
                            count > Math.min(first.size(), NAMED_MAX) ? Stream.of("...") : Stream.empty())
                    .collect(Collectors.joining(", "));
        }
    }

    private final List<Finding> findings = new ArrayList<>();

    public void addOk(String what, String found) {
        findings.add(new Finding(what, true, true, found, null));
    }

    /** Something that an operator should know of, although nothing is wrong. */
    void addNote(String what, String found, String advice) {
        findings.add(new Finding(what, true, true, found, advice));
    }

    public void addProblem(String what, String found, String advice) {
        findings.add(new Finding(what, false, true, found, advice));
    }

    public void addUnchecked(String what, String why) {
        findings.add(new Finding(what, false, false, "not checked: " + why, null));
    }

    public List<Finding> all() {
        return findings;
    }

    public boolean isHealthy() {
        return findings.stream().allMatch(finding -> finding.ok() || !finding.checked());
    }

    public String text() {
        StringBuilder text = new StringBuilder();
        for (Finding finding : findings) {
            text.append(verdict(finding))
                    .append(finding.what())
                    .append(": ")
                    .append(finding.found())
                    .append('\n');
            if (finding.advice() != null) {
                text.append("     -> ").append(finding.advice()).append('\n');
            }
        }
        long bad = findings.stream()
                .filter(finding -> finding.checked() && !finding.ok())
                .count();
        long unchecked = findings.stream().filter(finding -> !finding.checked()).count();
        if (unchecked > 0) {
            text.append(unchecked).append(unchecked == 1 ? " check" : " checks").append(" could not be made.\n");
        }
        return text.append(bad == 0 ? "No" : Long.toString(bad))
                .append(bad == 1 ? " problem found.\n" : " problems found.\n")
                .toString();
    }

    private static String verdict(Finding finding) {
        if (finding.ok()) {
            return finding.advice() == null ? "ok   " : "note ";
        }
        return finding.checked() ? "BAD  " : "?    ";
    }

    /** @param security the {@code /api/security} response */
    void checkSecurity(JsonNode security) {
        if (security.path("warnings").isEmpty()) {
            addOk("security", "no warnings");
        }
        for (JsonNode warning : security.path("warnings")) {
            // The advice follows the last colon. The place in a file, which comes earlier, has one too.
            String text = warning.asText();
            int colon = text.lastIndexOf(": ");
            addProblem(
                    text.startsWith("barnabas.") ? "configuration" : "security",
                    colon < 0 ? text : text.substring(0, colon),
                    colon < 0 ? text : text.substring(colon + 2));
        }
    }

    /** @param cluster the {@code /api/cluster} response of a broker that does not serve clients yet */
    void checkStartup(JsonNode cluster) {
        String waitsFor = cluster.path("waitsFor").asText("");
        if (!waitsFor.isEmpty()) {
            addProblem(
                    "start",
                    "broker " + cluster.path("self").asInt() + " does not serve yet: it " + waitsFor,
                    "start the brokers that it waits for, or correct barnabas.cluster.seeds");
        }
    }

    /** Takes the bytes of a disk. Each number is -1 if it is unknown. */
    public void checkDisk(String what, String path, long total, long usable) {
        if (total <= 0 || usable < 0) {
            addUnchecked(what, "the free space of " + path + " is unknown");
            return;
        }
        String space = String.format(Locale.ROOT, "%s has %.1f of %.1f GiB free", path, usable / GIB, total / GIB);
        if (usable < total * FREE_MIN) {
            addProblem(what, space, "free up disk space, or lower the retention: a full disk stops writes");
        } else {
            addOk(what, space);
        }
    }

    /** @param ours whose clock the others are compared with, such as {@code this machine's} */
    void checkClocks(Clocks clocks, String ours) {
        clocks.brokers().forEach((broker, skew) -> {
            String name = "clock of broker " + broker;
            double seconds = skew.aheadMs() / MS_PER_SECOND;
            String found = String.format(
                    Locale.ROOT,
                    "%.3f s %s %s, give or take %.3f s",
                    Math.abs(seconds),
                    seconds < 0 ? "behind" : "ahead of",
                    ours,
                    skew.withinMs() / MS_PER_SECOND);
            if (Math.abs(skew.aheadMs()) - skew.withinMs() > SKEW_MAX_MS) {
                addProblem(
                        name,
                        found,
                        "synchronize both clocks with NTP: timestamps, time-based retention and lag in seconds depend"
                                + " on them");
            } else {
                addOk(name, found);
            }
        });
        clocks.doubts()
                .forEach((broker, doubt) -> addProblem(
                        "deletion by age on broker " + broker,
                        "paused, and so are retention.ms and compaction: " + doubt,
                        "correct the clocks: until then, only retention.bytes limits how large topics grow"));
    }

    /** Takes the id of the controller, or null if there is none. */
    public void checkController(@Nullable Integer controller) {
        if (controller == null) {
            addProblem(
                    "controller",
                    "there is none",
                    "start a majority of the metadata's voters: see barnabas cluster status");
        } else {
            addOk("controller", "broker " + controller);
        }
    }

    /** Names the topics with a single replica. That is only a note, because their owner may want it. */
    public void checkSingleReplicas(int brokers, SortedSet<String> topics) {
        if (brokers >= SAFE_FACTOR && !topics.isEmpty()) {
            addNote(
                    "replication",
                    "these topics have one replica, so they are lost with its disk: " + String.join(", ", topics),
                    "`barnabas topic replicate " + ShellWords.last(topics.first()) + " " + SAFE_FACTOR
                            + "` adds replicas; --all in place of the name does so for each topic");
        }
    }

    /** Those that are {@code outOfSync} have a leader, and a replica that is not in sync. */
    public void checkPartitions(int count, Affected leaderless, Affected outOfSync) {
        if (leaderless.count() > 0) {
            addProblem(
                    "leaders",
                    leaderless.count() + " partitions have none: " + leaderless.abbreviated(),
                    "each lacks a majority: " + BrokerRemoval.WITHOUT_MAJORITY + "; `barnabas why` shows details");
        }
        if (outOfSync.count() > 0) {
            addProblem(
                    "replicas",
                    outOfSync.count() + " partitions have a replica that is not in sync: " + outOfSync.abbreviated(),
                    "a broker is offline or slow: `barnabas cluster status`, `barnabas why`");
        }
        if (leaderless.count() == 0 && outOfSync.count() == 0) {
            addOk("partitions", "all " + count + " have a leader and all their replicas in sync");
        }
    }
}
