package barnabas.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule C7. */
class ReferralTest {
    @ParameterizedTest
    @CsvSource({
        "REPLICAS_OUT_OF_REACH, apache-kafka-java, 5001, false, true",
        "REPLICAS_OUT_OF_REACH, apache-kafka-java, 5000, false, false",
        "REPLICAS_OUT_OF_REACH, apache-kafka-java, 5001, true, false",
        "REPLICAS_OUT_OF_REACH, barnabas-client, 5001, false, false",
        "REPLICAS_OUT_OF_REACH, librdkafka, 5001, false, false",
        "NO_MAJORITY, apache-kafka-java, 0, true, true",
        "NO_MAJORITY, barnabas-client, 0, false, true",
        "NO_MAJORITY, librdkafka, 0, false, true",
        "NO_MAJORITY, confluent-kafka-python, 0, false, true",
        "NO_MAJORITY, kgo, 5001, false, false",
        "NO_MAJORITY, '', 5001, false, false"
    })
    void onlyTestedClientsLoseTheirConnection(
            Referral referral, String software, long ageMs, boolean holdsShareSession, boolean closes) {
        assertThat(referral.closes(software, Duration.ofMillis(ageMs), holdsShareSession))
                .isEqualTo(closes);
    }
}
