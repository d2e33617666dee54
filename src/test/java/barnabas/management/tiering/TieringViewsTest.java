package barnabas.management.tiering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.management.http.ViewReader;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

class TieringViewsTest {
    private static TieringViews.Tiering read(String json) throws JsonProcessingException {
        return ViewReader.read(new ObjectMapper().readTree(json), TieringViews.Tiering.class);
    }

    @Test
    void theDoctorReadsTheResponseOfRelease020() throws JsonProcessingException {
        String response = """
                {"silent": [], "brokers": [{"broker": 1, "store": "/shared", "failure": null, "notSharedWith": [],
                  "unknownTopics": [], "partitions": 1, "remoteBytes": 9, "lagBytes": 9, "damaged": [],
                  "lagging": [{"topic": "orders", "partition": 0, "logStartOffset": 0, "localStartOffset": 0,
                    "remoteEndOffset": 1, "remoteBytes": 9, "lagSegments": 2, "lagBytes": 9, "lags": true, "damage": null}]}]}""";

        TieringViews.BrokerTiering broker = read(response).brokers().get(0);

        assertThat(broker.waiting()).isEmpty();
        assertThat(broker.lagging().get(0).lagSegments()).isEqualTo(2);
    }

    @Test
    void theResponseOfAnotherProgramIsRefused() {
        assertThatThrownBy(() -> read("{}")).isInstanceOf(JsonProcessingException.class);
    }
}
