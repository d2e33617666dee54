package barnabas.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.junit.jupiter.api.Test;

class ErrorMessagesTest {
    @Test
    void aKnownErrorSaysWhatToDo() {
        assertThat(ErrorMessages.of(new TopicExistsException("Topic 'a' already exists.")))
                .isEqualTo("it exists already; choose another name, or delete it first");
    }

    @Test
    void aCollidingTopicNameIsReportedWithTheExistingOne() {
        assertThat(ErrorMessages.of(new InvalidTopicException("Topic 'a_b' collides with existing topic: a.b")))
                .isEqualTo("Topic 'a_b' collides with existing topic: a.b");
        assertThat(ErrorMessages.of(new InvalidTopicException("Topic name is invalid: 'a b'")))
                .startsWith("the name is not allowed");
    }

    @Test
    void subclassesOfKnownErrorsAreKnownToo() {
        assertThat(ErrorMessages.of(new SaslAuthenticationException("no"))).contains("credentials");
        assertThat(ErrorMessages.of(new SslAuthenticationException("no"))).contains("certificate");
    }

    @Test
    void exceptionsThatOnlyWrapAnErrorAreRemoved() {
        var wrapped = new ExecutionException(new KafkaException("Failed", new TopicExistsException("x")));
        assertThat(ErrorMessages.of(wrapped)).startsWith("it exists already");
    }

    @Test
    void anUnknownErrorIsReportedWithItsFirstLine() {
        assertThat(ErrorMessages.sentence(new InvalidRequestException("strange thing.\nwith details")))
                .isEqualTo("Strange thing.");
    }

    @Test
    void anErrorWithoutMessageIsReportedByItsName() {
        assertThat(ErrorMessages.of(new IllegalStateException())).isEqualTo("IllegalStateException");
    }

    @Test
    void aSettingThatTheClientRejectsIsWrongUsage() {
        var failure = new KafkaException("Failed to construct", new ConfigException("security.protocol", "FOO", "no"));
        assertThat(ErrorMessages.exitCode(failure)).isEqualTo(2);
        assertThat(ErrorMessages.sentence(failure)).startsWith("A setting is invalid: Invalid value FOO");
        assertThat(ErrorMessages.exitCode(new TopicExistsException("x"))).isEqualTo(1);
    }

    @Test
    void aChangeWithoutAnAnswerMayHaveHappened() {
        assertThat(ErrorMessages.notDone("deleted", new ExecutionException(new TimeoutException("late"))))
                .isEqualTo("may or may not have been deleted");
        assertThat(ErrorMessages.notDone("created", new ExecutionException(new TopicExistsException("x"))))
                .isEqualTo("was not created");
    }

    @Test
    void aClosedPipeIsNotAFailureButAFullDiskIs() {
        assertThat(ErrorMessages.isClosedPipe(new UncheckedIOException(new IOException("Broken pipe"))))
                .isTrue();
        assertThat(ErrorMessages.isClosedPipe(new IOException("No space left on device")))
                .isFalse();
    }
}
