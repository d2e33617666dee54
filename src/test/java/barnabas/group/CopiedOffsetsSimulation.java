package barnabas.group;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.mirror.CopyStatus;
import barnabas.mirror.PartitionReport;
import barnabas.mirror.SourceGroup;
import barnabas.model.BrokerId;
import barnabas.model.OpenedShare;
import barnabas.model.TopicIdPartition;
import barnabas.model.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Copies the offsets of a consumer group and a share group into the real {@link Groups}, while the groups move here early,
 * restart, and lose their coordinators (rules Y15, Y16).
 */
public final class CopiedOffsetsSimulation {
    private static final int STEPS = 30;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Topics TOPICS = new SomeTopics().with("orders", 1);
    private static final TopicImage TOPIC = new TopicImage(
            TOPICS.named("orders").id(), "orders", List.of(new PartitionImage(0, List.of(new BrokerId(1)))), Map.of());
    private static final TopicIdPartition SHARED = new TopicIdPartition(TOPIC.id(), 0);

    private final Random random;
    private final GroupsFixture consumers = coordinator();
    private final GroupsFixture workers = coordinator();
    private long end;
    private String member;
    private boolean hasCommitted;
    private boolean isOpened;
    private long expectedOffset = -1;
    private long expectedStart = -1;

    private CopiedOffsetsSimulation(long seed) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
    }

    /** Throws an {@link AssertionError} if a rule is broken. */
    public static void play(long seed) {
        CopiedOffsetsSimulation simulation = new CopiedOffsetsSimulation(seed);
        for (int step = 0; step < STEPS; step++) {
            simulation.step();
            simulation.check();
        }
    }

    private static GroupsFixture coordinator() {
        GroupsFixture fixture = new GroupsFixture();
        fixture.topics = TOPICS;
        return fixture;
    }

    private void step() {
        end += random.nextInt(5);
        switch (random.nextInt(12)) {
            case 0, 1 -> joinOrLeave();
            case 2 -> commit();
            case 3 -> open();
            case 4 -> {
                consumers.failOver();
                workers.failOver();
                member = null;
            }
            default -> copy(random.nextLong(end + 5));
        }
    }

    private void joinOrLeave() {
        if (member == null) {
            member = consumers.newId();
        } else {
            consumers.leave(member);
            member = null;
        }
    }

    /** The client sends the mark as its leader epoch. */
    private void commit() {
        OffsetCommitRequestData request = GroupsFixture.commitRequest("", -1, end);
        request.topics().get(0).setTopicId(TOPIC.id()).partitions().get(0).setCommittedLeaderEpoch(-2);
        if (consumers.ask(new GroupRequest.CommitOffsets(request)).error() == Errors.NONE) {
            hasCommitted = true;
            expectedOffset = end;
        }
    }

    private void open() {
        OpenedShare opened = workers.ask(new ShareStateRequest.Open(GroupsFixture.GROUP, SHARED, 0))
                .answer(OpenedShare.class);
        isOpened |= opened.error() == Errors.NONE;
    }

    private void copy(long atSource) {
        Map<TopicPartition, SourceGroup.Offset> offsets =
                Map.of(ORDERS, new SourceGroup.Offset(atSource, "at " + atSource));
        Map<String, TopicImage> topics = Map.of("orders", TOPIC);
        Map<TopicPartition, PartitionReport> reports =
                Map.of(ORDERS, new PartitionReport("orders", 0, 0, end, end, false, CopyStatus.waiting(""), null));
        consumers.ask(new SourceGroup(GroupsFixture.GROUP, false, false, false, offsets).copy(topics, reports));
        workers.ask(new SourceGroup(GroupsFixture.GROUP, true, false, false, offsets).copy(topics, reports));
        expectedOffset = member == null && !hasCommitted ? Math.min(atSource, end) : expectedOffset;
        expectedStart = isOpened ? expectedStart : Math.min(atSource, end);
    }

    private void check() {
        var fetched = consumers
                .fetchStable()
                .answer(OffsetFetchResponseData.OffsetFetchResponseGroup.class)
                .topics()
                .get(0)
                .partitions()
                .get(0);
        assertThat(fetched.committedOffset()).as("Y15: the offset").isEqualTo(expectedOffset);
        assertThat(fetched.committedLeaderEpoch())
                .as("Y15: the leader epoch that a client gets")
                .isEqualTo(-1);
        long start = workers.view() == null
                ? -1
                : workers.view().shares().get(SHARED).startOffset();
        assertThat(start).as("Y16: the start offset").isEqualTo(expectedStart);
    }
}
