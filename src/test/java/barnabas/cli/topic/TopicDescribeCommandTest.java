package barnabas.cli.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TopicDescribeCommandTest {
    private static final Node ONE = new Node(1, "127.0.0.1", 9092);

    @Test
    void aSilentLeaderDoesNotHideTheOtherPartitions() throws Exception {
        KafkaFutureImpl<ListOffsetsResultInfo> answered = new KafkaFutureImpl<>();
        answered.complete(new ListOffsetsResultInfo(7, -1, Optional.of(2)));
        KafkaFutureImpl<ListOffsetsResultInfo> silent = new KafkaFutureImpl<>();
        silent.completeExceptionally(new TimeoutException("no answer"));

        var offsets = TopicDescribeCommand.offsets(
                new ListOffsetsResult(
                        Map.of(new TopicPartition("orders", 0), silent, new TopicPartition("orders", 1), answered)),
                new TopicDescription(
                        "orders", false, List.of(partition(0, ONE), partition(1, ONE), partition(2, null))));

        assertThat(offsets).containsOnlyKeys(1);
        assertThat(offsets.get(1).offset()).isEqualTo(7);
    }

    private static TopicPartitionInfo partition(int number, @Nullable Node leader) {
        return new TopicPartitionInfo(number, leader, List.of(ONE), List.of(ONE));
    }
}
