package barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestKindTest {
    @Test
    void theReleasedNumbersStay() {
        assertThat(Stream.of(RequestKind.values()).map(kind -> kind + "=" + kind.number()))
                .contains(
                        "FORWARD=-1",
                        "TRANSACTION_JOIN=1",
                        "TRANSACTION_END=2",
                        "TRANSACTION_FIND=3",
                        "SHARE_OPEN=4",
                        "SHARE_SAVE=5",
                        "SHARE_DROP=6",
                        "SHARE_STATUS=7",
                        "SHARE_REDELIVER=8",
                        "SHARE_GROUP_DELETED=9",
                        "USAGE=10");
    }

    @Test
    void aNumberThatIsUsedTwiceIsRefused() {
        assertThatThrownBy(() -> RequestKind.requireDistinctNumbers(RequestKind.USAGE, RequestKind.USAGE))
                .hasMessageContaining("the same number=10");
    }
}
