package barnabas.management.messages;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.management.messages.MessagesResponder.Written;
import barnabas.partition.ProduceResult;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class WrittenTest {
    @Test
    void aBatchThatNoLogHasIsWrittenAgain() {
        assertThat(MessageReader.isSafeToRetry(
                        Written.of(ProduceResult.NOT_WRITTEN).error()))
                .isTrue();
    }

    @Test
    void aBatchThatTheNextLeaderMayCommitIsNotWrittenAgain() {
        Written written = Written.of(ProduceResult.refused(Errors.NOT_LEADER_OR_FOLLOWER, "another replica leads"));

        assertThat(MessageReader.isSafeToRetry(written.error())).isFalse();
        assertThat(written.message()).contains("may have been written");
    }
}
