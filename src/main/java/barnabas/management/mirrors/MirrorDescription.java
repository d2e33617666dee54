package barnabas.management.mirrors;

import barnabas.broker.mirror.MirrorParts;
import barnabas.broker.mirror.MirrorReports;
import barnabas.management.mirrors.MirrorViews.CopyProgress;
import barnabas.management.mirrors.MirrorViews.LastLag;
import barnabas.management.mirrors.MirrorViews.Mirror;
import barnabas.management.mirrors.MirrorViews.MirrorPartition;
import barnabas.management.mirrors.MirrorViews.MirrorProblem;
import barnabas.management.mirrors.MirrorViews.MirrorSummary;
import barnabas.management.mirrors.MirrorViews.PromotionLoss;
import barnabas.metadata.CopyPosition;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.Promotion;
import barnabas.metadata.Shortfall;
import barnabas.metadata.TopicImage;
import barnabas.mirror.Findings;
import barnabas.mirror.MirrorAccount;
import barnabas.mirror.PartitionReport;
import barnabas.model.BrokerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the account of a mirror into the responses of {@code /api/mirrors}.
 *
 * @param earlierSchemaIds empty if the registry has not answered
 */
record MirrorDescription(MirrorAccount account, Optional<Set<Integer>> earlierSchemaIds) {
    MirrorDescription(MirrorParts parts, MirrorImage mirror, MirrorReports reports) {
        this(parts.account(mirror, reports), parts.earlierSchemaIds().current());
    }

    /** Asks no broker. */
    static MirrorSummary summary(MirrorParts parts, MirrorImage mirror) {
        return new MirrorDescription(parts, mirror, new MirrorReports(Map.of(), Findings.NONE, List.of(), Set.of()))
                .summary();
    }

    private MirrorSummary summary() {
        MirrorImage mirror = account.mirror();
        List<TopicImage> all = account.topics();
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
                        .sum(),
                sourceState());
    }

    private String sourceState() {
        if (account.mirror().promoted()) {
            return "not needed";
        }
        if (account.findings().failure() != null) {
            return "fails";
        }
        return account.findings().hasAnswered() ? "answers" : "unknown";
    }

    Mirror describe(MirrorReports reports) {
        Findings findings = account.findings();
        boolean isOver = account.mirror().promoted();
        return new Mirror(
                summary(),
                progress(topic -> true),
                isOver ? null : findings.failure(),
                problems(),
                findings.hasAnswered() ? (Integer) findings.groups() : null,
                findings.groupProblems(),
                isOver ? null : age(findings.groupsCopiedMs(), account.nowMs()),
                reports.fileFaults(),
                partitions(topic -> true),
                BrokerId.numbers(reports.silent()),
                findings.answeredMs() == 0 ? null : age(findings.answeredMs(), account.nowMs()),
                promotions());
    }

    private List<MirrorProblem> problems() {
        return Stream.concat(
                        account.findings().problems().stream()
                                .map(problem -> new MirrorProblem(
                                        problem.topic(),
                                        problem.kind().name().toLowerCase(Locale.ROOT),
                                        problem.reason())),
                        schemaConflicts().stream())
                .sorted(Comparator.comparing(MirrorProblem::topic))
                .toList();
    }

    /** Rule R23. */
    List<MirrorProblem> schemaConflicts() {
        List<MirrorProblem> conflicts = new ArrayList<>();
        for (TopicImage topic : account.topics()) {
            List<Integer> ids = account.positions(topic).stream()
                    .flatMap(position -> position.schemaIds().stream())
                    .filter(id -> earlierSchemaIds
                            .map(earlier -> earlier.contains(id))
                            .orElse(true))
                    .distinct()
                    .sorted()
                    .limit(CopyPosition.SCHEMA_IDS_MAX)
                    .toList();
            if (!ids.isEmpty()) {
                conflicts.add(
                        new MirrorProblem(
                                topic.name(),
                                MirrorViews.SCHEMA_CONFLICT,
                                "its records use the schema ids " + ids
                                        + ", which this cluster has given to schemas of its own, so they may be"
                                        + " decoded wrongly. `barnabas schema import` confirms the ids whose schemas are the same. Delete the others permanently"));
            }
        }
        return conflicts;
    }

    CopyProgress progress(Predicate<String> isNamed) {
        List<CopyPosition> positions = new ArrayList<>();
        boolean isCurrent = true;
        double offsetsPerSecond = 0;
        for (TopicImage topic : account.topics()) {
            if (topic.isMirrored() && isNamed.test(topic.name())) {
                for (CopyPosition position : account.positions(topic)) {
                    positions.add(position);
                    isCurrent &= account.isCurrent(topic, position);
                    PartitionReport report = account.report(topic, position.partition());
                    offsetsPerSecond += report == null || position.lag().orElse(0) == 0
                            ? 0
                            : report.copy().offsetsPerSecond();
                }
            }
        }
        if (positions.isEmpty()) {
            return new CopyProgress(0, null, null, null, null, "No topic is being copied.");
        }
        Shortfall missing = Shortfall.of(positions);
        long nowMs = account.nowMs();
        return new CopyProgress(
                positions.stream()
                        .filter(each -> each.lag().isPresent())
                        .mapToLong(each -> Math.max(0, each.end() - each.sourceStart()))
                        .sum(),
                isCurrent ? (Long) missing.offsets() : null,
                isCurrent ? secondsLeft(missing.offsets(), offsetsPerSecond) : null,
                age(missing.levelMs(), nowMs),
                lastLag(missing, nowMs),
                isCurrent ? missing.current(nowMs) : missing.lastKnown(nowMs));
    }

    private static @Nullable Long secondsLeft(long lag, double offsetsPerSecond) {
        if (lag == 0) {
            return 0L;
        }
        return offsetsPerSecond > 0 ? (Long) (long) Math.ceil(lag / offsetsPerSecond) : null;
    }

    private List<PromotionLoss> promotions() {
        Map<Promotion, List<TopicImage>> topics = new HashMap<>();
        for (TopicImage topic : account.topics()) {
            Promotion promotion = account.promotion(topic);
            if (promotion != null) {
                topics.computeIfAbsent(promotion, first -> new ArrayList<>()).add(topic);
            }
        }
        return topics.entrySet().stream()
                .map(each -> loss(each.getKey(), each.getValue()))
                .sorted(Comparator.comparingLong(PromotionLoss::atMs))
                .toList();
    }

    PromotionLoss loss(Promotion promotion, List<TopicImage> topics) {
        Shortfall missing = Shortfall.of(topics.stream()
                .flatMap(topic -> account.positions(topic).stream())
                .toList());
        boolean isWhole = !promotion.forced() && missing.offsets() == 0;
        return new PromotionLoss(
                promotion.atMs(),
                promotion.forced(),
                topics.stream().map(TopicImage::name).toList(),
                lastLag(missing, promotion.atMs()),
                isWhole ? (Double) 0.0 : age(missing.levelMs(), promotion.atMs()),
                missing.after(promotion));
    }

    List<MirrorPartition> partitions(Predicate<String> isNamed) {
        return account.topics().stream()
                .filter(topic -> isNamed.test(topic.name()))
                .flatMap(topic -> account.positions(topic).stream().map(position -> describe(topic, position)))
                .toList();
    }

    private MirrorPartition describe(TopicImage topic, CopyPosition position) {
        PartitionReport report = account.report(topic, position.partition());
        String stop = topic.stopOf(position.partition());
        String waitsFor = report == null
                ? "no leader has answered"
                : topic.isMirrored() ? report.copy().waitsFor() : null;
        Promotion promotion = account.promotion(topic);
        return new MirrorPartition(
                topic.name(),
                position.partition(),
                stop != null && topic.isMirrored() ? MirrorViews.STOPPED : state(topic, report),
                stop == null ? waitsFor : (topic.isMirrored() ? "" : "it had stopped: ") + stop,
                report == null ? null : (Long) report.end(),
                known(position.sourceEnd()),
                account.isCurrent(topic, position) ? (Long) position.lag().orElseThrow() : null,
                topic.isMirrored() ? age(position.levelMs(), account.nowMs()) : null,
                lastLag(Shortfall.of(List.of(position)), promotion == null ? account.nowMs() : promotion.atMs()),
                known(position.end()));
    }

    private static String state(TopicImage topic, @Nullable PartitionReport report) {
        if (topic.isMirrored()) {
            return report == null || report.copy().waitsFor() != null ? MirrorViews.WAITING : MirrorViews.COPYING;
        }
        return report != null && report.isPromoted() ? MirrorViews.PROMOTED : MirrorViews.PROMOTING;
    }

    private static @Nullable LastLag lastLag(Shortfall missing, long atMs) {
        return missing.hasOffsets()
                ? new LastLag(
                        missing.offsets(), Math.max(0, atMs - missing.seenMs()) / 1000.0, missing.unknownPartitions())
                : null;
    }

    private static @Nullable Long known(long number) {
        return number == CopyPosition.UNKNOWN ? null : (Long) number;
    }

    private static @Nullable Double age(long sinceMs, long atMs) {
        return sinceMs == CopyPosition.UNKNOWN ? null : (Double) (Math.max(0, atMs - sinceMs) / 1000.0);
    }
}
