package barnabas.management.mirrors;

import barnabas.broker.mirror.Findings;
import barnabas.broker.mirror.MirrorReports;
import barnabas.management.mirrors.MirrorViews.CopyProgress;
import barnabas.management.mirrors.MirrorViews.Mirror;
import barnabas.management.mirrors.MirrorViews.MirrorPartition;
import barnabas.management.mirrors.MirrorViews.MirrorProblem;
import barnabas.management.mirrors.MirrorViews.MirrorSummary;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.TopicImage;
import barnabas.mirror.CopyStatus;
import barnabas.mirror.PartitionReport;
import barnabas.mirror.TopicProblem;
import barnabas.model.BrokerId;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Combines the metadata of a mirror with what the brokers have reported. */
final class MirrorDescription {
    private final MetadataImage image;
    private final MirrorImage mirror;
    private final MirrorReports reports;
    private long copiedOffsets;
    private long lag;
    private double offsetsPerSecond;

    private MirrorDescription(MetadataImage image, MirrorImage mirror, MirrorReports reports) {
        this.image = image;
        this.mirror = mirror;
        this.reports = reports;
    }

    static Mirror of(MetadataImage image, MirrorImage mirror, MirrorReports reports, long nowMs) {
        return new MirrorDescription(image, mirror, reports).describe(nowMs);
    }

    static MirrorSummary summary(MetadataImage image, MirrorImage mirror) {
        List<TopicImage> all = image.topicsOf(mirror.name());
        List<TopicImage> mirrored = all.stream().filter(TopicImage::isMirrored).toList();
        return new MirrorSummary(
                mirror.name(),
                mirror.sourceClusterId(),
                mirror.topics(),
                mirror.exclude(),
                mirror.throttle() == MirrorImage.NO_THROTTLE ? null : (Long) mirror.throttle(),
                mirror.promoted(),
                mirrored.size(),
                all.size() - mirrored.size(),
                mirrored.stream()
                        .mapToInt(topic ->
                                Objects.requireNonNull(topic.origin()).stops().size())
                        .sum());
    }

    private Mirror describe(long nowMs) {
        List<MirrorPartition> partitions = new ArrayList<>();
        for (TopicImage topic : image.topicsOf(mirror.name())) {
            for (int partition = 0; partition < topic.partitions().size(); partition++) {
                partitions.add(describe(topic, partition));
            }
        }
        Findings findings = reports.findings();
        return new Mirror(
                summary(image, mirror),
                new CopyProgress(copiedOffsets, lag, secondsLeft(), largestLagSeconds(partitions)),
                findings.failure(),
                findings.problems().stream()
                        .sorted(Comparator.comparing(TopicProblem::topic))
                        .map(problem -> new MirrorProblem(
                                problem.topic(), problem.kind().name().toLowerCase(Locale.ROOT), problem.reason()))
                        .toList(),
                findings.groups(),
                findings.groupProblems(),
                findings.groupsCopiedMs() == Findings.NEVER
                        ? null
                        : (Double) (Math.max(0, nowMs - findings.groupsCopiedMs()) / 1000.0),
                reports.fileFaults(),
                partitions,
                BrokerId.numbers(reports.silent()));
    }

    private static @Nullable Double largestLagSeconds(List<MirrorPartition> partitions) {
        return partitions.stream()
                .map(MirrorPartition::lagSeconds)
                .filter(Objects::nonNull)
                .max(Double::compare)
                .orElse(null);
    }

    private @Nullable Long secondsLeft() {
        if (lag == 0) {
            return 0L;
        }
        return offsetsPerSecond > 0 ? (Long) (long) Math.ceil(lag / offsetsPerSecond) : null;
    }

    private MirrorPartition describe(TopicImage topic, int partition) {
        PartitionReport report = reports.partitions().get(new TopicPartition(topic.name(), partition));
        Long end = report == null ? null : (Long) report.end();
        String stop = topic.stopOf(partition);
        if (topic.isMirrored() && stop != null) {
            return new MirrorPartition(topic.name(), partition, MirrorViews.STOPPED, stop, end, null, null, null);
        }
        if (report == null) {
            String state = topic.isMirrored() ? MirrorViews.WAITING : MirrorViews.PROMOTING;
            return new MirrorPartition(
                    topic.name(), partition, state, "no leader has answered", null, null, null, null);
        }
        if (!topic.isMirrored()) {
            String state = report.isPromoted() ? MirrorViews.PROMOTED : MirrorViews.PROMOTING;
            return new MirrorPartition(topic.name(), partition, state, null, end, null, null, null);
        }
        return describeCopy(report);
    }

    private MirrorPartition describeCopy(PartitionReport report) {
        CopyStatus copy = report.copy();
        String state = copy.waitsFor() == null ? MirrorViews.COPYING : MirrorViews.WAITING;
        Double seconds = copy.lagMs() < 0 ? null : (Double) (copy.lagMs() / 1000.0);
        if (copy.sourceEnd() < 0) {
            return new MirrorPartition(
                    report.topic(), report.partition(), state, copy.waitsFor(), report.end(), null, null, seconds);
        }
        long behind = copy.lagAt(report.end());
        copiedOffsets += Math.max(0, report.end() - copy.sourceStart());
        lag += behind;
        offsetsPerSecond += behind == 0 ? 0 : copy.offsetsPerSecond();
        return new MirrorPartition(
                report.topic(),
                report.partition(),
                state,
                copy.waitsFor(),
                report.end(),
                copy.sourceEnd(),
                behind,
                seconds);
    }
}
