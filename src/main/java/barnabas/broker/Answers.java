package barnabas.broker;

import barnabas.model.BrokerId;
import java.util.Collection;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The answers of several brokers that were asked the same question at once.
 *
 * @param received the answers, by broker
 * @param silent the brokers that did not answer or could not be asked
 */
public record Answers<A>(SortedMap<BrokerId, A> received, SortedSet<BrokerId> silent) {
    /**
     * Asks each broker. The stage never fails. It completes when each question has been answered or has failed.
     *
     * @param ask returns null for a broker that cannot be asked; if the returned stage fails, the broker counts as
     *     silent
     */
    public static <A> CompletionStage<Answers<A>> of(
            Collection<BrokerId> brokers, Function<BrokerId, @Nullable CompletionStage<A>> ask) {
        Answers<A> answers = new Answers<>(new TreeMap<>(), new TreeSet<>());
        SortedMap<BrokerId, CompletableFuture<A>> asked = new TreeMap<>();
        for (BrokerId broker : brokers) {
            CompletionStage<A> question = ask.apply(broker);
            if (question == null) {
                answers.silent.add(broker);
            } else {
                asked.put(broker, question.toCompletableFuture());
            }
        }
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .handle((done, failed) -> {
                    asked.forEach((broker, answer) -> {
                        if (answer.isCompletedExceptionally()) {
                            answers.silent.add(broker);
                        } else {
                            answers.received.put(broker, answer.join());
                        }
                    });
                    return answers;
                });
    }
}
