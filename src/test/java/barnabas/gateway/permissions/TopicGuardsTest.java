package barnabas.gateway.permissions;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Acls;
import barnabas.gateway.Admission;
import barnabas.gateway.Guard;
import barnabas.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class TopicGuardsTest {
    @SuppressWarnings("unchecked")
    private static final Guard<MetadataRequestData, MetadataResponseData> METADATA =
            (Guard<MetadataRequestData, MetadataResponseData>)
                    PermissionTable.create(() -> MetadataImage.EMPTY, true).stream()
                            .filter(guard -> guard.api() == ApiKeys.METADATA)
                            .findAny()
                            .orElseThrow();

    @Test
    void aTopicThatTheBrokerLearnsOfAfterTheCheckStaysHidden() {
        Uuid id = new Uuid(1, 2);
        MetadataRequestTopic byId = new MetadataRequestTopic().setName(null).setTopicId(id);
        var admission = (Admission.Amended<MetadataResponseData>) METADATA.admit(
                GuardedRequests.of(Acls.NONE, 12, new MetadataRequestData().setTopics(new ArrayList<>(List.of(byId)))));
        MetadataResponseData response = new MetadataResponseData();
        response.topics().add(new MetadataResponseTopic().setName("salaries").setTopicId(id));

        admission.change().accept(response);

        assertThat(List.copyOf(response.topics()))
                .containsExactly(new MetadataResponseTopic()
                        .setName(null)
                        .setTopicId(id)
                        .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()));
    }
}
