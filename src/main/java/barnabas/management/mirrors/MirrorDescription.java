package barnabas.management.mirrors;

import barnabas.broker.Answers;
import barnabas.broker.mirror.CopyStatus;
import barnabas.broker.mirror.Findings;
import barnabas.management.mirrors.MirrorResponder.LedPartition;
import barnabas.management.mirrors.MirrorViews.CopyProgress;
import barnabas.management.mirrors.MirrorViews.Mirror;
import barnabas.management.mirrors.MirrorViews.MirrorPartition;
import barnabas.management.mirrors.MirrorViews.MirrorProblem;
import barnabas.management.mirrors.MirrorViews.MirrorSummary;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.TopicImage;
import barnabas.mirror.TopicProblem;
import barnabas.model.BrokerId;
import barnabas.model.TopicPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** Combines the metadata of a mirror with what the brokers have reported. */
final class MirrorDescription {
    private final MetadataImage image;
    private final MirrorImage mirror;
    private final Answers<MirrorResponder.Report> reports;
    private final Map<TopicPartition, LedPartition> led = new HashMap<>();
    private long copiedOffsets;
    private long lag;
    private double offsetsPerSecond;

    private MirrorDescription(MetadataImage image, MirrorImage mirror, Answers<MirrorResponder.Report> reports) {
        this.image = image;
        this.mirror = mirror;
        this.reports = reports;
        // Around an election, two brokers can report the same partition.
        reports.received().values().forEach(report -> report.partitions()
                .forEach(each -> led.merge(
                        new TopicPartition(each.topic(), each.partition()),
                        each,
                        BinaryOperator.maxBy(Comparator.comparingInt(LedPartition::leaderEpoch)))));
    }

    static Mirror of(MetadataImage image, MirrorImage mirror, Answers<MirrorResponder.Report> reports) {
        return new MirrorDescription(image, mirror, reports).describe();
    }

    static MirrorSummary summary(MetadataImage image, MirrorImage mirror) {
        List<TopicImage> all = image.topicsOf(mirror.name());
        List<TopicImage> mirrored = all.stream().filter(TopicImage::isMirrored).toList();
        return new MirrorSummary(
                mirror.name(),
                mirror.sourceClusterId(),
                mirror.topics(),
                mirror.exclude(),
                mirror.promoted(),
                mirrored.size(),
                all.size() - mirrored.size(),
                mirrored.stream()
                        .mapToInt(topic ->
                                Objects.requireNonNull(topic.mirrored()).stops().size())
                        .sum());
    }

    private Mirror describe() {
        List<MirrorPartition> partitions = new ArrayList<>();
        for (TopicImage topic : image.topicsOf(mirror.name())) {
            for (int partition = 0; partition < topic.partitions().size(); partition++) {
                partitions.add(describe(topic, partition));
            }
        }
        Findings findings = reports.received().values().stream()
                .map(MirrorResponder.Report::findings)
                .filter(found -> !found.equals(Findings.NONE))
                .findFirst()
                .orElse(Findings.NONE);
        return new Mirror(
                summary(image, mirror),
                new CopyProgress(copiedOffsets, lag, secondsLeft()),
                findings.failure(),
                findings.problems().stream()
                        .sorted(Comparator.comparing(TopicProblem::topic))
                        .map(problem -> new MirrorProblem(
                                problem.topic(), problem.kind().name().toLowerCase(Locale.ROOT), problem.reason()))
                        .toList(),
                partitions,
                BrokerId.numbers(reports.silent()));
    }

    private @Nullable Long secondsLeft() {
        if (lag == 0) {
            return 0L;
        }
        return offsetsPerSecond > 0 ? (Long) (long) Math.ceil(lag / offsetsPerSecond) : null;
    }

    private MirrorPartition describe(TopicImage topic, int partition) {
        LedPartition report = led.get(new TopicPartition(topic.name(), partition));
        Long end = report == null ? null : (Long) report.end();
        String stop = topic.stopOf(partition);
        if (topic.isMirrored() && stop != null) {
            return new MirrorPartition(topic.name(), partition, MirrorViews.STOPPED, stop, end, null, null);
        }
        if (report == null) {
            String state = topic.isMirrored() ? MirrorViews.WAITING : MirrorViews.PROMOTING;
            return new MirrorPartition(topic.name(), partition, state, "no leader has answered", null, null, null);
        }
        if (!topic.isMirrored()) {
            String state = report.isPromoted() ? MirrorViews.PROMOTED : MirrorViews.PROMOTING;
            return new MirrorPartition(topic.name(), partition, state, null, end, null, null);
        }
        return describeCopy(report);
    }

    private MirrorPartition describeCopy(LedPartition report) {
        CopyStatus copy = report.copy();
        String state = copy.waitsFor() == null ? MirrorViews.COPYING : MirrorViews.WAITING;
        if (copy.sourceEnd() < 0) {
            return new MirrorPartition(
                    report.topic(), report.partition(), state, copy.waitsFor(), report.end(), null, null);
        }
        long behind = copy.lagAt(report.end());
        copiedOffsets += Math.max(0, report.end() - copy.sourceStart());
        lag += behind;
        offsetsPerSecond += behind == 0 ? 0 : copy.offsetsPerSecond();
        return new MirrorPartition(
                report.topic(), report.partition(), state, copy.waitsFor(), report.end(), copy.sourceEnd(), behind);
    }
}
