package barnabas.server;

import akka.actor.typed.ActorSystem;
import barnabas.cluster.SeedRequests;
import barnabas.server.config.NodeConfig;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Finds the seeds at which no broker answers (rule W8). The metadata do not have the brokers' management addresses, so
 * only asking a seed tells whether it is a dead broker's.
 */
final class UnansweredSeeds {
    private static final long ANSWER_MAX_SECONDS = 4;

    private UnansweredSeeds() {}

    static CompletionStage<List<String>> find(ActorSystem<?> system, NodeConfig config) {
        SeedRequests requests = new SeedRequests(system.classicSystem());
        List<NodeConfig.Endpoint> seeds = config.isAlone() ? List.of() : config.seeds();
        List<CompletableFuture<Optional<String>>> unanswered = seeds.stream()
                .map(NodeConfig.Endpoint::toString)
                .map(seed -> requests.nodeAt(seed)
                        .toCompletableFuture()
                        .completeOnTimeout(Optional.empty(), ANSWER_MAX_SECONDS, TimeUnit.SECONDS)
                        .thenApply(node -> node.isPresent() ? Optional.<String>empty() : Optional.of(seed)))
                .toList();
        return CompletableFuture.allOf(unanswered.toArray(CompletableFuture[]::new))
                .thenApply(done -> unanswered.stream()
                        .flatMap(seed -> seed.join().stream())
                        .toList());
    }
}
