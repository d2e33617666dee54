package barnabas.gateway.permissions;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Acls;
import barnabas.gateway.Admission;
import barnabas.gateway.Guard;
import barnabas.metadata.Clusters;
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
    private static final Uuid ID = new Uuid(1, 2);

    @SuppressWarnings("unchecked")
    private static final Guard<MetadataRequestData, MetadataResponseData> METADATA =
            (Guard<MetadataRequestData, MetadataResponseData>)
                    PermissionTable.create(() -> Clusters.EMPTY, true).stream()
                            .filter(guard -> guard.api() == ApiKeys.METADATA)
                            .findAny()
                            .orElseThrow();

    @Test
    void aTopicThatTheBrokerLearnsOfAfterTheCheckStaysHidden() {
        MetadataResponseTopic found =
                new MetadataResponseTopic().setName("salaries").setTopicId(ID);

        assertThat(askByIdWithoutPermissions(12, found))
                .containsExactly(new MetadataResponseTopic()
                        .setName(null)
                        .setTopicId(ID)
                        .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()));
    }

    @Test
    void aVersionThatMustNotUseIdsKeepsItsErrorAndItsEmptyName() {
        MetadataResponseTopic invalid =
                new MetadataResponseTopic().setName("").setTopicId(ID).setErrorCode(Errors.INVALID_REQUEST.code());

        assertThat(askByIdWithoutPermissions(11, invalid.duplicate())).containsExactly(invalid);
    }

    /** Returns what the client gets if the handler answers with this topic. */
    private static List<MetadataResponseTopic> askByIdWithoutPermissions(int version, MetadataResponseTopic answered) {
        MetadataRequestTopic byId = new MetadataRequestTopic().setName(null).setTopicId(ID);
        var admission = (Admission.Amended<MetadataResponseData>) METADATA.admit(GuardedRequests.of(
                Acls.NONE, version, new MetadataRequestData().setTopics(new ArrayList<>(List.of(byId)))));
        MetadataResponseData response = new MetadataResponseData();
        response.topics().add(answered);
        admission.change().accept(response);
        return List.copyOf(response.topics());
    }
}
