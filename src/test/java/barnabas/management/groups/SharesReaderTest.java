package barnabas.management.groups;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.MetadataCache;
import barnabas.group.GroupView;
import barnabas.management.FakeShareLeaders;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.ShareState;
import barnabas.model.ShareStatus;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.junit.jupiter.api.Test;

class SharesReaderTest {
    private static final TopicIdPartition MAILS = new TopicIdPartition(new Uuid(1, 1), 0);

    /** The offsets 0 to 3 are unfinished. */
    private static final ShareState STORED =
            new ShareState(1, 1, 0, 4, 4, ByteBuffer.allocate(0), ByteBuffer.allocate(0));

    @Test
    void aScrapeAsksForFewGroupsAtATimeAndEndsWithAll() {
        MetadataCache metadata = Clusters.newCache();
        metadata.publish(Clusters.EMPTY.replay(new MetadataRecord.TopicCreated(
                MAILS.topicId(), "mails", List.of(new PartitionImage(0, List.of(new BrokerId(1)))), Map.of())));
        FakeShareLeaders leaders = new FakeShareLeaders();
        leaders.statuses.put(MAILS, new ShareStatus(2, 7, -1, null, null, null, List.of()));
        Deque<Runnable> answers = new ArrayDeque<>();
        List<GroupView> groups =
                IntStream.range(0, 100).mapToObj(SharesReaderTest::group).toList();

        CompletableFuture<Map<String, GroupViews.Share>> all =
                new SharesReader(leaders, metadata, answers::add).all(groups).toCompletableFuture();
        while (!answers.isEmpty()) {
            assertThat(answers).hasSizeLessThanOrEqualTo(SharesReader.GROUPS_AT_ONCE);
            answers.remove().run();
        }

        assertThat(all).isDone();
        assertThat(all.join()).hasSize(100);
        assertThat(all.join().get("group-0").partitions())
                .as("the log begins at 2 and ends at 7")
                .extracting(GroupViews.SharePartition::lagRecords)
                .containsExactly(5L);
    }

    private static GroupView group(int number) {
        return new GroupView(
                "group-" + number,
                GroupView.SHARE,
                "Empty",
                GroupView.SHARE,
                1,
                new DescribedGroup(),
                Map.of(),
                Map.of(MAILS, STORED),
                List.of());
    }
}
