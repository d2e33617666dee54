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
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the state of a mirror for people. */
final class MirrorText {
    private MirrorText() {}

    static String of(Mirror described) {
        List<String> lines = new ArrayList<>(List.of(headline(described.mirror())));
        if (described.partitions().stream().anyMatch(partition -> partition.lag() != null)) {
            lines.add(progress(described));
        }
        if (described.progress().lagSeconds() != null) {
            lines.add("A forced promotion would lose the records of the last "
                    + seconds(described.progress().lagSeconds()) + " s.");
        }
        lines.addAll(described.fileFaults());
        if (described.sourceFailure() != null) {
            lines.add("It copies no topics, settings or offsets now: " + described.sourceFailure());
        }
        described
                .problems()
                .forEach(problem -> lines.add(problem.topic() + " (" + problem.kind() + "): " + problem.reason()));
        if (described.groups() > 0) {
            lines.add("Groups with offsets in these topics: " + described.groups() + ". These were copied "
                    + seconds(described.groupsAgeSeconds()) + " s ago.");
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
        return "The mirror " + mirror.name() + (mirror.promoted() ? " has copied" : " copies") + " the topics '"
                + mirror.topics() + "'" + (mirror.exclude().isEmpty() ? "" : " except '" + mirror.exclude() + "'")
                + " of the cluster " + mirror.sourceClusterId() + "."
                + (throttle == null
                        ? ""
                        : throttle == 0
                                ? " It is paused."
                                : " Each broker fetches up to " + Sizes.rounded(throttle) + " per second.");
    }

    private static String progress(Mirror mirror) {
        CopyProgress progress = mirror.progress();
        long notCopying = mirror.partitions().stream()
                .filter(partition ->
                        Set.of(MirrorViews.WAITING, MirrorViews.STOPPED).contains(partition.state()))
                .count();
        String caveat = notCopying == 0 ? "" : " Partitions that wait or have stopped: " + notCopying + ".";
        if (progress.lag() == 0) {
            return "It has copied all records that it knows of." + caveat;
        }
        long all = progress.copiedOffsets() + progress.lag();
        Long seconds = progress.secondsLeft();
        return "It has copied " + (int) (100.0 * progress.copiedOffsets() / all) + " % of " + all + " offsets. "
                + (seconds == null
                        ? "The time left is not known, because the lag has not shrunk lately."
                        : "About " + Durations.rounded(seconds) + " are left.")
                + caveat;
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
                Objects.requireNonNullElse(each.reason(), "")));
        return table.toString();
    }

    private static String seconds(@Nullable Double seconds) {
        return seconds == null ? "-" : String.format(Locale.ROOT, "%.1f", seconds);
    }

    private static String orDash(@Nullable Long number) {
        return number == null ? "-" : number.toString();
    }
}
