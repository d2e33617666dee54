package barnabas.mirror;

import static barnabas.metadata.CopyPosition.UNKNOWN;

import barnabas.metadata.CopyPosition;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.NotCopied;
import barnabas.metadata.Promotion;
import barnabas.metadata.SourceContact;
import barnabas.metadata.StoredAccount;
import barnabas.metadata.TopicImage;
import barnabas.model.FeatureLevel;
import barnabas.model.TopicIdPartition;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * The one account of a mirror (rule Y25): what the leaders and the rounds have just reported, over what the metadata have stored.
 * Every figure that a command, a page, an event or a metric shows of a mirror comes from here. Times are of the wall clock.
 */
public final class MirrorAccount {
    /** A figure that is older than two rounds is only the last known one. */
    private static final long CURRENT_MS = 12_000;

    /** A leader that copies has a response at least twice a second. */
    private static final long LEADER_SEES_MS = 3_000;

    /** A copy that stays level is stored so often, which is then the age of its figures after a crash. */
    private static final long STORED_EVERY_MS = 60_000;

    /** A busy copy is a moment behind at any time, and that is not worth a record in each round. */
    private static final long BEHIND_MS = 2_000;

    private final MetadataImage image;
    private final MirrorImage mirror;
    private final StoredAccount stored;
    private final Map<TopicPartition, PartitionReport> reports;
    private final Findings findings;
    private final Map<TopicIdPartition, Findings.SourceEnd> ends = new HashMap<>();
    private final long nowMs;

    /** @param ofRounds {@link Findings#NONE} if the controller's broker has not answered, or has not ended a round yet */
    public MirrorAccount(
            MetadataImage image,
            MirrorImage mirror,
            Map<TopicPartition, PartitionReport> reports,
            Findings ofRounds,
            long nowMs) {
        this.image = image;
        this.mirror = mirror;
        this.stored = image.account(mirror.name());
        this.reports = reports;
        this.findings = mirror.promoted() || ofRounds.equals(Findings.NONE) ? Findings.of(stored) : ofRounds;
        this.nowMs = nowMs;
        findings.ends().forEach(end -> ends.put(new TopicIdPartition(end.topicId(), end.partition()), end));
    }

    public MetadataImage image() {
        return image;
    }

    public MirrorImage mirror() {
        return mirror;
    }

    public long nowMs() {
        return nowMs;
    }

    public Findings findings() {
        return findings;
    }

    /** The topics that the mirror has created, promoted or not, by their names. */
    public List<TopicImage> topics() {
        return image.topicsOf(mirror.name());
    }

    /** Null if no leader has answered. */
    public @Nullable PartitionReport report(TopicImage topic, int partition) {
        return reports.get(new TopicPartition(topic.name(), partition));
    }

    /** Null for a copy, and for a topic that was promoted below the feature level of accounts. */
    public @Nullable Promotion promotion(TopicImage topic) {
        return stored.promotions().get(topic.id());
    }

    public List<CopyPosition> positions(TopicImage topic) {
        return topic.copiedPartitions().stream()
                .map(number -> position(topic, number))
                .toList();
    }

    public CopyPosition position(TopicImage topic, int partition) {
        CopyPosition position = stored.position(topic.id(), partition);
        if (!topic.isMirrored()) {
            return position;
        }
        PartitionReport report = report(topic, partition);
        if (report != null) {
            position = position.merge(reported(report));
        }
        Findings.SourceEnd end = ends.get(new TopicIdPartition(topic.id(), partition));
        return end == null
                ? position
                : position.merge(
                        new CopyPosition(partition, UNKNOWN, end.start(), end.end(), end.seenMs(), UNKNOWN, List.of()));
    }

    private CopyPosition reported(PartitionReport report) {
        CopyStatus copy = report.copy();
        // A broker of release 0.3.0 does not say how old its last response is, but that is not older than its lag.
        long ageMs = copy.waitsFor() != null && copy.sourceAgeMs() == 0 ? copy.lagMs() : copy.sourceAgeMs();
        boolean hasSeen = copy.sourceEnd() >= 0 && ageMs >= 0;
        return new CopyPosition(
                report.partition(),
                report.end(),
                hasSeen ? copy.sourceStart() : UNKNOWN,
                hasSeen ? copy.sourceEnd() : UNKNOWN,
                hasSeen ? nowMs - ageMs : UNKNOWN,
                copy.lagMs() < 0 ? UNKNOWN : Math.max(0, nowMs - copy.lagMs()),
                copy.schemaIds());
    }

    /** Whether the lag of a partition is that of now. Otherwise it is only the last known one. */
    public boolean isCurrent(TopicImage topic, CopyPosition position) {
        PartitionReport report = report(topic, position.partition());
        return topic.isMirrored()
                && topic.stopOf(position.partition()) == null
                && report != null
                && (report.copy().waitsFor() == null || (mirror.isPaused() && findings.failure() == null))
                && position.lag().isPresent()
                && nowMs - position.seenMs() <= CURRENT_MS;
    }

    /** The partitions of a copy for whose ends a round asks the source. After a stop, the source has another log. */
    public List<Integer> unseenByLeaders(TopicImage topic) {
        return topic.copiedPartitions().stream()
                .filter(number -> topic.stopOf(number) == null)
                .filter(number -> {
                    PartitionReport report = report(topic, number);
                    return report == null
                            || report.copy().waitsFor() != null
                            || nowMs - reported(report).seenMs() > LEADER_SEES_MS;
                })
                .toList();
    }

    /** What a round stores: all that has changed in kind, and the rest from time to time. */
    public List<MirrorChange> dueChanges() {
        SourceContact before = stored.contact();
        SourceContact now = findings.contact();
        boolean isDue = !Objects.equals(now.failure(), before.failure())
                || now.groups() != before.groups()
                || now.answeredMs() - before.answeredMs() >= STORED_EVERY_MS
                || before.groupsCopiedMs() == Findings.NEVER;
        return changes(isDue, topic -> true, (last, position) -> isDue || isNews(last, position));
    }

    private boolean isNews(CopyPosition last, CopyPosition position) {
        boolean isBehind = position.lag().orElse(0) > 0 && nowMs - position.levelMs() > BEHIND_MS;
        return !position.schemaIds().equals(last.schemaIds())
                || (!position.lag().equals(last.lag())
                        && (isBehind
                                || last.lag().isEmpty()
                                || (position.lag().orElse(0) == 0 && last.seenMs() - last.levelMs() > BEHIND_MS)));
    }

    /** What a promotion of these topics stores first. */
    public List<MirrorChange> allChanges(Predicate<String> topics) {
        return changes(true, topics, (last, position) -> true);
    }

    private List<MirrorChange> changes(
            boolean withContact, Predicate<String> topics, BiPredicate<CopyPosition, CopyPosition> isDue) {
        if (image.featureLevel() < FeatureLevel.MIRROR_ACCOUNTS) {
            return List.of();
        }
        List<MirrorChange> changes = new ArrayList<>();
        for (TopicImage topic : topics()) {
            if (topics.test(topic.name())) {
                positions(topic).stream()
                        .filter(position -> {
                            CopyPosition last = stored.position(topic.id(), position.partition());
                            return !position.equals(last) && isDue.test(last, position);
                        })
                        .gather(Gatherers.windowFixed(StoredAccount.PER_RECORD_MAX))
                        .forEach(some ->
                                changes.add(new MirrorChange.NotePositions(mirror.name(), topic.id(), some, false)));
            }
        }
        Findings last = Findings.of(stored);
        boolean areListsNew = !findings.problems().equals(last.problems())
                || !findings.groupProblems().equals(last.groupProblems());
        NotCopied notCopied = NotCopied.of(findings.problems(), findings.groupProblems());
        if (areListsNew && !notCopied.equals(stored.notCopied())) {
            changes.add(new MirrorChange.ListNotCopied(mirror.name(), notCopied));
        }
        if (withContact && !findings.contact().equals(stored.contact())) {
            changes.add(new MirrorChange.NoteContact(mirror.name(), findings.contact()));
        }
        return changes;
    }
}
