package barnabas.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Authorizer;
import barnabas.gateway.RawClient;
import barnabas.gateway.RequestTimeouts;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests as clients other than Java's send them, and the fields that these read. */
class TimeoutsAndResultsTest {
    @TempDir
    static Path dataDirectory;

    private static AdminBroker broker;

    @BeforeAll
    static void start() throws Exception {
        broker = new AdminBroker(dataDirectory, Authorizer.Mode.ON);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static <A extends ApiMessage> A ask(int version, ApiMessage request, A response) {
        try (RawClient client = broker.connect()) {
            return client.send(ApiKeys.forId(request.apiKey()), version, 1, request)
                    .receive(version, 1, response);
        }
    }

    @Test
    void aTopicIsCreatedWithoutATimeout() {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(0);
        request.topics()
                .add(new CreateTopicsRequestData.CreatableTopic()
                        .setName("soon")
                        .setNumPartitions(1)
                        .setReplicationFactor((short) 1));
        assertThat(ask(7, request, new CreateTopicsResponseData())
                        .topics()
                        .find("soon")
                        .errorCode())
                .isZero();
    }

    @Test
    void theTimeoutOfAPartitionOnlyLimitsTheWaitForFollowers() {
        assertThat(RequestTimeouts.ofPartitionMs(0, true)).isZero();
        assertThat(RequestTimeouts.ofPartitionMs(0, false)).isGreaterThan(1_000);
    }

    @Test
    void aDeletionOfAclsThatSucceedsHasNoMessage() {
        byte any = ResourceType.ANY.code();
        var filter = new DeleteAclsRequestData.DeleteAclsFilter()
                .setResourceTypeFilter(any)
                .setPatternTypeFilter(any)
                .setOperation(any)
                .setPermissionType(any);
        var result = ask(3, new DeleteAclsRequestData().setFilters(List.of(filter)), new DeleteAclsResponseData())
                .filterResults()
                .get(0);
        assertThat(result.errorCode()).isZero();
        assertThat(result.errorMessage()).isNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aRefusedFeatureIsTheErrorOfTheWholeRequest(int version) {
        UpdateFeaturesRequestData request = new UpdateFeaturesRequestData();
        request.featureUpdates()
                .add(new UpdateFeaturesRequestData.FeatureUpdateKey()
                        .setFeature("other")
                        .setMaxVersionLevel((short) 1));
        assertThat(ask(version, request, new UpdateFeaturesResponseData()).errorCode())
                .isEqualTo(Errors.INVALID_UPDATE_VERSION.code());
    }
}
