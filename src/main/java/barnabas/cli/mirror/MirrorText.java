package barnabas.cli.mirror;

import barnabas.cli.common.Durations;
import barnabas.cli.common.Sizes;
import barnabas.cli.common.Table;
import barnabas.events.Printable;
import barnabas.management.mirrors.MirrorViews;
import barnabas.management.mirrors.MirrorViews.CopyProgress;
import barnabas.management.mirrors.MirrorViews.Mirror;
import barnabas.management.mirrors.MirrorViews.MirrorPartition;
import barnabas.management.mirrors.MirrorViews.MirrorSummary;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the state of a mirror for people. */
final class MirrorText {
    private MirrorText() {}

    static String of(Mirror described) {
        List<String> lines = new ArrayList<>(List.of(headline(described.mirror())));
        if (described.mirror().mirroredTopics() > 0) {
            lines.add(described.progress().summary());
            progress(described).ifPresent(lines::add);
        }
        described
                .promotions()
                .forEach(promotion -> lines.add(
                        "Promoted at " + Instant.ofEpochMilli(promotion.atMs()).truncatedTo(ChronoUnit.SECONDS) + ": "
                                + String.join(", ", promotion.topics()) + ". " + promotion.summary()));
        lines.addAll(described.fileFaults());
        if (described.sourceFailure() != null) {
            lines.add("It copies no topics, settings or offsets now: " + described.sourceFailure());
        }
        lines.addAll(MirrorViews.MirrorProblem.sentences(described.problems()));
        if (!described.mirror().promoted()) {
            lines.add(groups(described));
        }
        described.groupProblems().forEach(problem -> lines.add("  " + problem));
        if (!described.silentBrokers().isEmpty()) {
            lines.add("These brokers did not answer: " + described.silentBrokers() + ".");
        }
        return lines.stream().map(Printable::of).collect(Collectors.joining("\n", "", "\n\n"))
                + table(described.partitions());
    }

    static String headline(MirrorSummary mirror) {
        Long throttle = mirror.throttle();
        return "The mirror " + mirror.name() + (mirror.promoted() ? " is promoted, and had selected" : " copies")
                + " the topics '"
                + mirror.topics() + "'" + (mirror.exclude().isEmpty() ? "" : " except '" + mirror.exclude() + "'")
                + " of the cluster " + mirror.sourceClusterId() + "."
                + (throttle == null || mirror.promoted()
                        ? ""
                        : throttle == 0
                                ? " It is paused."
                                : " Each broker fetches up to " + Sizes.rounded(throttle) + " per second.");
    }

    private static String groups(Mirror mirror) {
        if (mirror.groups() == null) {
            return "Groups with offsets in these topics: unknown.";
        }
        String count = mirror.sourceFailure() == null
                ? mirror.groups().toString()
                : "unknown. The last known number is " + mirror.groups() + ", from "
                        + seconds(mirror.sourceAgeSeconds()) + " s ago";
        return "Groups with offsets in these topics: " + count + "."
                + (mirror.groups() == 0 ? "" : " These were copied " + seconds(mirror.groupsAgeSeconds()) + " s ago.");
    }

    /** Empty if there is nothing to wait for, or if that is unknown. */
    private static Optional<String> progress(Mirror mirror) {
        CopyProgress progress = mirror.progress();
        Long lag = progress.lag();
        if (lag == null || lag == 0) {
            return Optional.empty();
        }
        long all = progress.copiedOffsets() + lag;
        Long seconds = progress.secondsLeft();
        return Optional.of(
                "It has copied " + (int) (100.0 * progress.copiedOffsets() / all) + " % of " + all + " offsets. "
                        + (seconds == null
                                ? "The time left is not known, because the lag has not shrunk lately."
                                : "About " + Durations.rounded(seconds) + " are left."));
    }

    static String table(List<MirrorPartition> partitions) {
        Table table = new Table("TOPIC", "PARTITION", "STATE", "END", "SOURCE-END", "LAG", "LAG-SECONDS", "REASON");
        partitions.forEach(each -> table.row(
                each.topic(),
                each.partition(),
                each.state(),
                orDash(each.end()),
                orDash(each.sourceEnd()),
                orDash(each.lag()),
                seconds(each.lagSeconds()),
                Stream.of(each.reason(), lastKnown(each))
                        .filter(Objects::nonNull)
                        .collect(Collectors.joining("; "))));
        return table.toString();
    }

    private static @Nullable String lastKnown(MirrorPartition partition) {
        MirrorViews.LastLag last = partition.lastKnown();
        return partition.lag() != null || last == null
                ? null
                : "copied up to " + partition.copiedEnd() + ", last known lag " + last.offsets() + " ("
                        + seconds(last.ageSeconds()) + " s old)";
    }

    private static String seconds(@Nullable Double seconds) {
        return seconds == null ? "-" : String.format(Locale.ROOT, "%.1f", seconds);
    }

    private static String orDash(@Nullable Long number) {
        return number == null ? "-" : number.toString();
    }
}
