package barnabas.simulation.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.MirroredTopic;
import barnabas.mirror.CopyStatus;
import barnabas.mirror.Lag;
import barnabas.mirror.PartitionReport;
import barnabas.mirror.PromotionCheck;
import barnabas.mirror.SourceGroup;
import barnabas.mirror.SourceGroups;
import barnabas.mirror.SourceSettings;
import barnabas.mirror.SourceTopics;
import barnabas.mirror.TopicPlan;
import barnabas.model.BrokerId;
import barnabas.model.TopicPartition;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * An operator stops the applications of a source one after the other, and tries to promote all the time. The real {@link
 * PromotionCheck} and {@link Lag} must let that happen only when nothing would be lost, and then soon (rule Y19).
 */
public final class PromotionSimulation {
    private static final long STEP_MS = 100;
    private static final long LAST_CHANGE_MS = 6_000;
    private static final long PROMOTED_WITHIN_MS = 2_000;
    private static final Uuid ID = new Uuid(8, 1);
    private static final Uuid SOURCE_ID = new Uuid(6, 1);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final MirrorImage MIRROR = new MirrorImage("old", "kafka", ".*", "", MirrorImage.NO_THROTTLE, false);

    /** What a promotion must not overlook. Each lasts from the beginning until a random time, or does not occur. */
    private enum Hazard {
        PRODUCER_AT_WORK,
        COMMITS_ARE_SLOW,
        TRANSACTION_IS_OPEN,
        GROUP_HAS_MEMBERS,
        GROUP_IS_COMMITTING,
        GROUP_IS_UNREADABLE,
        COPY_WAITS,
        COPY_HAS_STOPPED,
        LEADER_IS_SILENT,
        TOPIC_IS_MISSING,
        TOPIC_IS_IN_CONFLICT,
        TOPIC_IS_REPLACED
    }

    private final Map<Hazard, Long> endsAtMs = new EnumMap<>(Hazard.class);
    private final Lag lag = new Lag();
    private final Random random;
    private long nowMs;
    private long sourceEnd = 10;
    private long end;

    private PromotionSimulation(long seed) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        Stream.of(Hazard.values())
                .forEach(hazard -> endsAtMs.put(hazard, random.nextInt(4) == 0 ? random.nextLong(LAST_CHANGE_MS) : 0));
    }

    /** Throws an {@link AssertionError} if a rule is broken. */
    public static void play(long seed) {
        new PromotionSimulation(seed).run();
    }

    private boolean has(Hazard hazard) {
        return nowMs < endsAtMs.get(hazard);
    }

    private void run() {
        do {
            assertThat(nowMs).as("Y19: the time without a promotion").isLessThan(LAST_CHANGE_MS + PROMOTED_WITHIN_MS);
            nowMs += STEP_MS;
            sourceEnd += has(Hazard.PRODUCER_AT_WORK) && nowMs % (5 * STEP_MS) == 0 ? 1 : 0;
            lag.onResponse(nowMs, nowMs, 0, sourceEnd);
            end = has(Hazard.COMMITS_ARE_SLOW) ? end : sourceEnd;
            lag.onCommitted(end, nowMs);
        } while (!reasonsToWait().isEmpty());
        assertThat(Stream.of(Hazard.values()).filter(this::has))
                .as("Y19: what the promotion has overlooked")
                .isEmpty();
    }

    private List<String> reasonsToWait() {
        MetadataImage image = image();
        CopyStatus copy = lag.status(has(Hazard.COPY_WAITS) ? "for something" : null, nowMs, -1);
        PartitionReport report = new PartitionReport(
                "orders", 0, 0, end, has(Hazard.TRANSACTION_IS_OPEN) ? end - 1 : end, false, copy, null);
        PromotionCheck check = new PromotionCheck(
                image.topicsOf("old"), has(Hazard.LEADER_IS_SILENT) ? Map.of() : Map.of(ORDERS, report));
        TopicPlan plan =
                new TopicPlan(image, MIRROR, image.configLayers(new BrokerId(1), Map.of()), sourceTopics(), Set.of());
        SourceGroup group = new SourceGroup(
                "billing", false, has(Hazard.GROUP_HAS_MEMBERS), has(Hazard.GROUP_IS_COMMITTING), Map.of());
        SourceGroups groups = new SourceGroups(
                List.of(group), has(Hazard.GROUP_IS_UNREADABLE) ? List.of("unreadable") : List.of(), false, Map.of());
        return Stream.of(
                        check.ofCopies(),
                        PromotionCheck.ofTopics(plan, topic -> true),
                        PromotionCheck.ofGroups(groups),
                        check.ofEnds(Map.of(ORDERS, sourceEnd)))
                .flatMap(List::stream)
                .toList();
    }

    private MetadataImage image() {
        MetadataImage image = Clusters.withMirroredTopic(
                Clusters.withTopic(Clusters.of(1), "taken", 1, Map.of()),
                ID,
                "orders",
                new MirroredTopic("old", SOURCE_ID));
        return has(Hazard.COPY_HAS_STOPPED)
                ? image.replay(new MetadataRecord.CopyStopped(ID, 0, "for something"))
                : image;
    }

    private SourceTopics sourceTopics() {
        Map<String, SourceTopics.Topic> topics = new HashMap<>();
        topics.put("orders", topic(has(Hazard.TOPIC_IS_REPLACED) ? new Uuid(6, 2) : SOURCE_ID));
        if (has(Hazard.TOPIC_IS_MISSING)) {
            topics.put("new", topic(new Uuid(6, 3)));
        }
        if (has(Hazard.TOPIC_IS_IN_CONFLICT)) {
            topics.put("taken", topic(new Uuid(6, 4)));
        }
        return new SourceTopics("kafka", topics, Map.of());
    }

    private static SourceTopics.Topic topic(Uuid id) {
        return new SourceTopics.Topic(id, 1, 1, new SourceSettings(Map.of(), Set.of(), Set.of()));
    }
}
