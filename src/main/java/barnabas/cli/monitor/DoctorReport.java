package barnabas.cli.monitor;

import barnabas.cli.common.BootstrapAddress;
import barnabas.cli.common.Topics;
import barnabas.metadata.BrokerRemoval;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/** The results of {@code barnabas doctor} so far, in the order of the checks. */
final class DoctorReport {
    /** A disk with a smaller free share is reported. */
    private static final double FREE_MIN = 0.1;

    /** Clocks that certainly differ by more than this are reported. */
    private static final double SKEW_MAX_MS = 1000;

    private static final double MS_PER_SECOND = 1000;

    private static final double GIB = 1 << 30;
    private static final int NAMED_MAX = 5;

    /**
     * The result of one check. One that could not be made is not {@code ok}, and has no {@code advice}. A note is
     * {@code ok}, and has one.
     */
    record Finding(String what, boolean ok, boolean checked, String found, @Nullable String advice) {}

    private final List<Finding> findings = new ArrayList<>();

    void addOk(String what, String found) {
        findings.add(new Finding(what, true, true, found, null));
    }

    /** Something that an operator should know of, although nothing is wrong. */
    void addNote(String what, String found, String advice) {
        findings.add(new Finding(what, true, true, found, advice));
    }

    void addProblem(String what, String found, String advice) {
        findings.add(new Finding(what, false, true, found, advice));
    }

    void addUnchecked(String what, String why) {
        findings.add(new Finding(what, false, false, "not checked: " + why, null));
    }

    List<Finding> all() {
        return findings;
    }

    boolean isHealthy() {
        return findings.stream().allMatch(finding -> finding.ok() || !finding.checked());
    }

    String text() {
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

    /** Whether the address accepts connections. Blocks. */
    boolean checkConnection(String what, BootstrapAddress address, String advice) {
        long began = System.nanoTime();
        try {
            address.connect();
            long ms = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
            addOk(what, address + " answers in " + ms + " ms");
            return true;
        } catch (UnknownHostException e) {
            addProblem(what, address + " is an unknown host name", advice);
        } catch (IOException e) {
            addProblem(what, address + " cannot be reached: " + e.getMessage(), advice);
        }
        return false;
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

    /** @param total bytes of the disk; -1 if unknown, as for {@code usable} */
    void checkDisk(String what, String path, long total, long usable) {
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

    void checkClocks(Clocks clocks) {
        clocks.brokers().forEach((broker, skew) -> {
            String name = "clock of broker " + broker;
            double seconds = skew.aheadMs() / MS_PER_SECOND;
            String found = String.format(
                    Locale.ROOT,
                    "%.3f s %s this machine's, give or take %.3f s",
                    Math.abs(seconds),
                    seconds < 0 ? "behind" : "ahead of",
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

    void checkPartitions(Collection<TopicDescription> topics) {
        TreeSet<String> leaderless = new TreeSet<>();
        TreeSet<String> missing = new TreeSet<>();
        int count = 0;
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                count++;
                String name = topic.name() + "-" + partition.partition();
                if (partition.leader() == null || partition.leader().isEmpty()) {
                    leaderless.add(name);
                } else if (partition.isr().size() < partition.replicas().size()) {
                    missing.add(name);
                }
            }
        }
        if (!leaderless.isEmpty()) {
            addProblem(
                    "leaders",
                    leaderless.size() + " partitions have none: " + abbreviate(leaderless),
                    "each lacks a majority: " + BrokerRemoval.WITHOUT_MAJORITY + "; `barnabas why` shows details");
        }
        if (!missing.isEmpty()) {
            addProblem(
                    "replicas",
                    missing.size() + " partitions have a replica that is not in sync: " + abbreviate(missing),
                    "a broker is offline or slow: `barnabas cluster status`, `barnabas why`");
        }
        if (leaderless.isEmpty() && missing.isEmpty()) {
            addOk("partitions", "all " + count + " have a leader and all their replicas in sync");
        }
    }

    /** @param open the replicas that the broker has open */
    void checkOfflineReplicas(int broker, Collection<TopicDescription> topics, Set<TopicPartition> open) {
        TreeSet<String> offline = new TreeSet<>();
        Topics.offline(broker, topics, open).forEach(replica -> offline.add(replica.toString()));
        if (!offline.isEmpty()) {
            addProblem(
                    "replicas of broker " + broker,
                    offline.size() + " are offline although the broker runs: " + abbreviate(offline),
                    "`barnabas why " + offline.first() + "` shows the reason: a full or damaged disk, or a leader"
                            + " with other committed records, for which `barnabas cluster recover` is made");
        }
    }

    private static String abbreviate(SortedSet<String> names) {
        String first = String.join(", ", names.stream().limit(NAMED_MAX).toList());
        return names.size() <= NAMED_MAX ? first : first + ", ...";
    }
}
