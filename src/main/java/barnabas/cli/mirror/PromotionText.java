package barnabas.cli.mirror;

import barnabas.events.Printable;
import barnabas.management.mirrors.MirrorViews;
import barnabas.management.mirrors.MirrorViews.Promotion;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the result of a promotion for people. */
final class PromotionText {
    private static final int IN_ONE_LINE_MAX = 5;

    private static final List<String> NEVER_COPIED = List.of(
            "users: create them with `barnabas user create`",
            "ACLs: create them with `barnabas acl`",
            "quotas: set them with `barnabas quota`",
            "schemas: copy them with `barnabas schema import`");

    private static final String FORCED = """
            This is the last known state. Records that were not copied stay at the source.
            Open transactions are aborted. One that was just being committed can be committed in one partition, and aborted in another.
            Groups continue at the offsets that were copied last, so they can read some records again.
            """;

    private PromotionText() {}

    static String of(Promotion promotion, boolean isForced) {
        MirrorViews.PromotionLoss loss = promotion.loss();
        return (isForced ? MirrorText.table(promotion.partitions()) + "\n" + FORCED : "")
                + (loss == null ? "" : loss.summary() + "\n")
                + differences(promotion);
    }

    private static String differences(Promotion promotion) {
        return list(
                "Not copied:",
                Stream.concat(promotion.notCopied().stream(), NEVER_COPIED.stream())
                        .toList());
    }

    static String ofSuccess(Promotion promotion) {
        boolean wasPromoted = !promotion.partitions().isEmpty()
                && promotion.partitions().stream()
                        .map(MirrorViews.MirrorPartition::state)
                        .allMatch(Set.of(MirrorViews.PROMOTING, MirrorViews.PROMOTED)::contains);
        return wasPromoted
                ? "The topics were promoted before, so they were not compared with the source now.\n"
                : "Promoted. Applications can start on this cluster now.\n";
    }

    static String ofDryRun(Promotion promotion, boolean isForced) {
        String verdict = promotion.waitsFor().isEmpty()
                ? "A promotion would not have to wait.\n"
                : list("A promotion would wait, because:", promotion.waitsFor());
        return (isForced ? MirrorText.table(promotion.partitions()) + "\n" + FORCED : verdict)
                + (promotion.progress() == null ? "" : promotion.progress().summary() + "\n") + "\n"
                + differences(promotion)
                + "\nNothing was changed.\n";
    }

    private static String list(String title, List<String> lines) {
        return lines.isEmpty()
                ? ""
                : lines.stream()
                        .map(line -> "  " + Printable.of(line) + "\n")
                        .collect(Collectors.joining("", title + "\n", ""));
    }

    static String inOneLine(List<String> reasons) {
        int more = reasons.size() - IN_ONE_LINE_MAX;
        return reasons.stream().limit(IN_ONE_LINE_MAX).map(Printable::of).collect(Collectors.joining("; "))
                + (more > 0 ? "; and " + more + " more" : "");
    }
}
