package barnabas.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.coordinator.Origin;
import barnabas.events.Event;
import barnabas.group.GroupRequest;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class GroupRefusalsTest {
    @Test
    void anErrorOfOnePartitionIsReported() {
        List<Event> events = new ArrayList<>();
        OffsetDeleteResponsePartition read =
                new OffsetDeleteResponsePartition().setErrorCode(Errors.GROUP_SUBSCRIBED_TO_TOPIC.code());
        OffsetDeleteResponseTopic topic = new OffsetDeleteResponseTopic().setName("orders");
        topic.partitions().add(read);
        OffsetDeleteResponseData answer = new OffsetDeleteResponseData();
        answer.topics().add(topic);
        new GroupRefusals(events::add)
                .report(
                        new GroupRequest.DeleteOffsets(new OffsetDeleteRequestData().setGroupId("readers")),
                        new Origin((short) 0, "admin", "/127.0.0.1"),
                        answer,
                        1);
        assertThat(events)
                .singleElement()
                .extracting(Event::cause)
                .asString()
                .startsWith(Errors.GROUP_SUBSCRIBED_TO_TOPIC.name());
    }
}
