package barnabas.mirror;

import barnabas.config.BrokerConfigLayers;
import barnabas.config.TopicConfigs;
import barnabas.config.TopicSettings;
import barnabas.metadata.HeldCopies;
import barnabas.metadata.MirrorChange;
import barnabas.metadata.TopicImage;
import barnabas.metadata.TopicProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Decides what a forced promotion stores first, and what it has to say (rules Y20, Y27). It asks nobody. */
public final class ForcedPromotion {
    private final MirrorAccount account;
    private final Predicate<String> isNamed;
    private final List<TopicImage> copies;
    private final List<TopicImage> threatened;

    public ForcedPromotion(MirrorAccount account, Predicate<String> isNamed, BrokerConfigLayers defaults) {
        this.account = account;
        this.isNamed = isNamed;
        this.copies = account.topics().stream()
                .filter(topic -> topic.isMirrored() && isNamed.test(topic.name()))
                .toList();
        this.threatened = copies.stream()
                .filter(topic -> isThreatenedByRetention(topic, defaults))
                .toList();
    }

    /** A partition of which that is unknown counts as threatened. */
    private boolean isThreatenedByRetention(TopicImage topic, BrokerConfigLayers defaults) {
        TopicSettings settings = TopicConfigs.settings(topic.configs(), defaults);
        return HeldCopies.isHeld(account.image(), topic)
                && settings.cleanup().deletes()
                && (settings.retentionMs() >= 0 || settings.retentionBytes() >= 0)
                && topic.copiedPartitions().stream()
                        .map(number -> account.report(topic, number))
                        .anyMatch(report -> report == null || !Objects.equals(report.isRetentionDue(), false));
    }

    /** The promotion must not follow unless all of these are made. */
    public List<MirrorChange> unlimitedRetentions() {
        return threatened.stream()
                .<MirrorChange>map(topic -> new MirrorChange.CopySettings(topic.id(), HeldCopies.UNLIMITED_RETENTION))
                .toList();
    }

    /** A sentence for each known difference from the source, besides the lag. */
    public List<String> notCopied() {
        Findings findings = account.findings();
        List<TopicProblem> problems = new ArrayList<>(findings.problems());
        problems.removeIf(problem -> !isNamed.test(problem.topic()));
        threatened.forEach(
                topic -> problems.add(
                        new TopicProblem(
                                topic.name(),
                                TopicProblem.Kind.WARNING,
                                "the promotion makes its retention unlimited, because that would delete records of this stopped or paused copy at once")));
        List<String> sentences = new ArrayList<>(TopicProblem.sentences(problems));
        sentences.addAll(openTransactions());
        sentences.addAll(findings.groupProblems());
        if (!findings.hasAnswered()) {
            sentences.add("it is unknown which topics, settings and groups of the source are missing here");
        }
        return sentences;
    }

    /** The source may have committed these transactions. Whoever saves the lost records has to begin at the first. */
    private List<String> openTransactions() {
        return copies.stream()
                .flatMap(topic -> topic.copiedPartitions().stream().map(number -> account.report(topic, number)))
                .filter(Objects::nonNull)
                .filter(report -> report.lastStableOffset() < report.end())
                .map(report -> "the end of the transactions that are open in " + report.topic() + "-"
                        + report.partition() + " from offset " + report.lastStableOffset() + " on")
                .toList();
    }
}
