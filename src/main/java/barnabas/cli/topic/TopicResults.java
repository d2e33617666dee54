package barnabas.cli.topic;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.Terminal;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** Prints for each of several topics whether it was created, changed or deleted. */
final class TopicResults {
    private TopicResults() {}

    /**
     * Waits for the result of each topic. A failure does not stop the report on the others.
     *
     * @param done what was done, such as {@code created}
     * @return the exit code 0
     * @throws CommandFailure if one has failed
     */
    static int report(Terminal terminal, List<String> topics, String done, Function<String, KafkaFuture<Void>> results)
            throws InterruptedException, java.io.IOException {
        ExecutionException failure = null;
        for (String topic : topics) {
            try {
                results.apply(topic).get();
                terminal.print("Topic '" + topic + "' was " + done + ".\n");
            } catch (ExecutionException e) {
                terminal.err()
                        .println("barnabas: Topic '" + topic + "' " + ErrorMessages.notDone(done, e) + ": "
                                + ErrorMessages.of(e) + ".");
                // The broker does not always say which topic it has refused.
                failure = e.getCause() instanceof TopicAuthorizationException
                        ? new ExecutionException(new TopicAuthorizationException(Set.of(topic)))
                        : e;
            }
        }
        if (failure != null) {
            throw CommandFailure.reported(failure);
        }
        return 0;
    }
}
