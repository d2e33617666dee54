package barnabas.management.mirrors;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The responses of {@code /api/mirrors}. */
public final class MirrorViews {
    public static final String COPYING = "copying";
    public static final String WAITING = "waiting";
    public static final String STOPPED = "stopped";
    public static final String PROMOTING = "promoting";
    public static final String PROMOTED = "promoted";

    public static final List<String> STATES = List.of(COPYING, WAITING, STOPPED, PROMOTING, PROMOTED);

    private MirrorViews() {}

    public record Mirrors(List<MirrorSummary> mirrors) {}

    /**
     * What the metadata say about a mirror.
     *
     * @param throttle bytes per second on each broker; null for no limit
     * @param promoted whether all topics were promoted at once, so that no new ones are copied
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
            int stoppedPartitions) {}

    /**
     * A mirror with what the brokers have reported.
     *
     * @param sourceFailure why the source cannot be asked for topics and groups; null if it can
     * @param groups how many of its groups have offsets in the mirrored topics
     * @param groupsAgeSeconds how old the copied offsets of groups are; null if the controller has not answered
     * @param fileFaults a sentence for each broker that cannot use the source's file
     * @param silentBrokers those that did not answer
     */
    public record Mirror(
            MirrorSummary mirror,
            CopyProgress progress,
            @Nullable String sourceFailure,
            List<MirrorProblem> problems,
            int groups,
            List<String> groupProblems,
            @Nullable Double groupsAgeSeconds,
            List<String> fileFaults,
            List<MirrorPartition> partitions,
            List<Integer> silentBrokers) {}

    /**
     * Counts the offsets of the partitions whose end at the source is known.
     *
     * @param secondsLeft null while the lag does not shrink
     * @param lagSeconds the largest of any partition; null if none is known
     */
    public record CopyProgress(
            long copiedOffsets,
            long lag,
            @Nullable Long secondsLeft,
            @Nullable Double lagSeconds) {}

    /**
     * What is wrong with the copy of a topic.
     *
     * @param kind {@code conflict}, {@code refused}, {@code setting} or {@code warning}
     */
    public record MirrorProblem(String topic, String kind, String reason) {}

    /**
     * How far a partition is copied.
     *
     * @param end the high watermark here; null if no leader has answered
     * @param sourceEnd the source's high watermark in its last response; null if the leader has none
     * @param lagSeconds a forced promotion would lose what the source has got in this time (rule Y24)
     */
    public record MirrorPartition(
            String topic,
            int partition,
            String state,
            @Nullable String reason,
            @Nullable Long end,
            @Nullable Long sourceEnd,
            @Nullable Long lag,
            @Nullable Double lagSeconds) {}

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
     * @param notCopied settings and offsets that are missing here, and that a promotion does not wait for
     * @param failures what was found after the promotion, such as records that the source has got meanwhile
     */
    public record Promotion(
            String name,
            List<MirrorPartition> partitions,
            List<String> waitsFor,
            List<String> notCopied,
            List<String> failures) {}

    public record DeletedMirror(String name) {}
}
