package barnabas.management.mirrors;

import barnabas.management.http.ViewReader;
import barnabas.metadata.TopicProblem;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The responses of {@code /api/mirrors}. */
public final class MirrorViews {
    public static final String COPYING = "copying";
    public static final String WAITING = "waiting";
    public static final String STOPPED = "stopped";
    public static final String PROMOTING = "promoting";
    public static final String PROMOTED = "promoted";

    public static final List<String> STATES = List.of(COPYING, WAITING, STOPPED, PROMOTING, PROMOTED);

    public static final String SCHEMA_CONFLICT = "schema-conflict";

    private MirrorViews() {}

    public record Mirrors(List<MirrorSummary> mirrors) implements ViewReader.Extended {}

    /**
     * What the metadata say about a mirror.
     *
     * @param throttle bytes per second on each broker; null for no limit
     * @param promoted whether all topics were promoted at once, so that no new ones are copied
     * @param sourceState {@code answers}, {@code fails}, {@code unknown}, or {@code not needed} after the mirror's promotion
     */
    public record MirrorSummary(
            String name,
            String sourceClusterId,
            String topics,
            String exclude,
            @Nullable Long throttle,
            boolean promoted,
            int mirroredTopics,
            int promotedTopics,
            int stoppedPartitions,
            String sourceState)
            implements ViewReader.Extended {
        public MirrorSummary {
            sourceState = Objects.requireNonNullElse(sourceState, "unknown");
        }
    }

    /**
     * The account of a mirror (rule Y25).
     *
     * @param progress of the topics that are not promoted
     * @param sourceFailure why the source cannot be asked for topics and groups; null if it can
     * @param groups how many of its groups had offsets in the mirrored topics when it last answered; null if it never has
     * @param groupsAgeSeconds how old the copied offsets of groups are; null if that is unknown
     * @param fileFaults a sentence for each broker that cannot use the source's file
     * @param silentBrokers those that did not answer
     * @param sourceAgeSeconds the time since the source has last answered a round, which is the age of {@code groups} and of
     *     the problems
     * @param promotions the oldest first
     */
    public record Mirror(
            MirrorSummary mirror,
            CopyProgress progress,
            @Nullable String sourceFailure,
            List<MirrorProblem> problems,
            @Nullable Integer groups,
            List<String> groupProblems,
            @Nullable Double groupsAgeSeconds,
            List<String> fileFaults,
            List<MirrorPartition> partitions,
            List<Integer> silentBrokers,
            @Nullable Double sourceAgeSeconds,
            List<PromotionLoss> promotions)
            implements ViewReader.Extended {
        public Mirror {
            promotions = Objects.requireNonNullElse(promotions, List.of());
        }
    }

    /**
     * How far some copies are.
     *
     * @param copiedOffsets in the partitions whose end at the source has been seen
     * @param lag null unless each partition has just seen its source
     * @param secondsLeft null while the lag does not shrink, or is unknown
     * @param lagSeconds the largest of any partition; null if one is unknown
     * @param lastKnown null if nothing is known
     * @param summary these figures as sentences
     */
    public record CopyProgress(
            long copiedOffsets,
            @Nullable Long lag,
            @Nullable Long secondsLeft,
            @Nullable Double lagSeconds,
            @Nullable LastLag lastKnown,
            String summary) {
        public CopyProgress {
            summary = Objects.requireNonNullElse(summary, "This broker is too old to say what the copies lack.");
        }
    }

    /**
     * The offsets that were not copied when the source was last seen.
     *
     * @param ageSeconds the time from then until now, or until the promotion
     * @param unknownPartitions those that {@code offsets} leaves out, because nothing is known of them
     */
    public record LastLag(long offsets, double ageSeconds, int unknownPartitions) {}

    /**
     * What one promotion has lost.
     *
     * @param lastKnown null if nothing was known
     * @param lostSeconds it has lost at most the records of this time; null if that is unknown
     * @param summary these figures as sentences
     */
    public record PromotionLoss(
            long atMs,
            boolean forced,
            List<String> topics,
            @Nullable LastLag lastKnown,
            @Nullable Double lostSeconds,
            String summary) {}

    /**
     * What is wrong with the copy of a topic.
     *
     * @param kind {@code conflict}, {@code refused}, {@code setting}, {@code warning} or {@code schema-conflict}
     */
    public record MirrorProblem(String topic, String kind, String reason) {
        public static List<String> sentences(List<MirrorProblem> problems) {
            return TopicProblem.byReason(
                    problems, MirrorProblem::topic, each -> " (" + each.kind + "): " + each.reason);
        }
    }

    /**
     * How far a partition is copied.
     *
     * @param end the high watermark here; null if no leader has answered
     * @param sourceEnd the source's high watermark when it was last seen; null if it never was
     * @param lag null unless the source has just been seen
     * @param lagSeconds a forced promotion would lose what the source has got in this time (rule Y24)
     * @param lastKnown null if nothing is known
     * @param copiedEnd where the copied offsets end, also after the promotion; null if that is unknown
     */
    public record MirrorPartition(
            String topic,
            int partition,
            String state,
            @Nullable String reason,
            @Nullable Long end,
            @Nullable Long sourceEnd,
            @Nullable Long lag,
            @Nullable Double lagSeconds,
            @Nullable LastLag lastKnown,
            @Nullable Long copiedEnd) {}

    /**
     * The result of a creation.
     *
     * @param conflicts the selected topics that are not copied, because their names exist here
     */
    public record CreatedMirror(String name, String sourceClusterId, List<String> topics, List<String> conflicts) {}

    /**
     * The result of a promotion.
     *
     * @param partitions as they were just before
     * @param waitsFor why nothing was promoted, or would be
     * @param notCopied all that differs from the source, and that a promotion does not wait for
     * @param failures what was found after the promotion, such as records that the source has got meanwhile
     * @param progress that of the named topics just before; null from a broker of release 0.3.0
     * @param loss null unless this request has promoted topics, and has no failures
     */
    public record Promotion(
            String name,
            List<MirrorPartition> partitions,
            List<String> waitsFor,
            List<String> notCopied,
            List<String> failures,
            @Nullable CopyProgress progress,
            @Nullable PromotionLoss loss)
            implements ViewReader.Extended {}

    public record DeletedMirror(String name) {}
}
