package barnabas.gateway;

import static barnabas.quota.QuotaType.CONSUMER_BYTE_RATE;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.access.Authorizer;
import barnabas.access.CertificateNames;
import barnabas.access.Login;
import barnabas.access.Session;
import barnabas.quota.QuotaEntity;
import barnabas.quota.Quotas;
import barnabas.quota.Usage;
import java.net.InetAddress;
import java.util.Map;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class ThrottleTest {
    private static final String CLIENT = "reader";
    private static final short VERSION = 12;

    private final Quotas quotas =
            Quotas.NONE.with(new QuotaEntity(null, CLIENT, null), Map.of(CONSUMER_BYTE_RATE.key(), 1.0));
    private final Usage usage = new Usage(() -> quotas);
    private final Throttle throttle = new Throttle(
            usage,
            new Session(
                    new Login(null),
                    Authorizer.OFF,
                    CertificateNames.DEFAULT,
                    InetAddress.getLoopbackAddress(),
                    () -> null),
            millis -> {});

    private double secondsToWaitAfter(FetchResponseData response) {
        var call = new RequestParser.Call(ApiKeys.FETCH, null, VERSION, VERSION, 1, CLIENT, new FetchRequestData(), 0);
        throttle.onAnswered(call, 100, response);
        throttle.onResponseEncoded(call, 10_000);
        return usage.add(CONSUMER_BYTE_RATE, "ANONYMOUS", CLIENT, 0, System.nanoTime());
    }

    @Test
    void aFetchThatOnlyTellsTheClientToWaitDoesNotCountAgainstItsQuota() {
        assertThat(secondsToWaitAfter(new FetchResponseData().setThrottleTimeMs(500)))
                .isZero();
        assertThat(secondsToWaitAfter(new FetchResponseData())).isPositive();
    }
}
