package barnabas.management.balance;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.balance.Plan;
import barnabas.broker.BrokerService;
import barnabas.broker.MetadataCache;
import barnabas.broker.balance.Plans;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The actor on each broker that reports the plan of its balancer, and which of its seeds do not answer. */
final class BalanceResponder {
    /** The actor's name. Answers may be large, so it is among the {@code large-message-destinations}. */
    static final String NAME = "balance";

    sealed interface Command extends BrokerService.Message {}

    /** @param cached whether the last plan will do */
    record AskPlan(int limit, boolean cached, ActorRef<PlanReport> replyTo) implements Command {}

    /** @param balance null if this broker has no plan, because it is not the controller */
    record PlanReport(BalanceViews.@Nullable Balance balance) implements BrokerService.CompressedMessage {}

    record AskSeeds(ActorRef<SeedReport> replyTo) implements Command {}

    record SeedReport(List<String> unanswered) implements BrokerService.Message {}

    private BalanceResponder() {}

    /** @param blocking threads on which thousands of moves may be read */
    static Behavior<Command> create(
            Plans plans,
            MetadataCache metadata,
            Supplier<CompletionStage<List<String>>> unansweredSeeds,
            Executor blocking) {
        return Behaviors.supervise(Behaviors.receive(Command.class)
                        .onMessage(AskPlan.class, ask -> {
                            plan(plans, ask.cached())
                                    .thenApplyAsync(
                                            plan -> plan.map(
                                                    found -> new PlanReader(found, metadata.image()).read(ask.limit())),
                                            blocking)
                                    .thenAccept(balance -> ask.replyTo().tell(new PlanReport(balance.orElse(null))));
                            return Behaviors.same();
                        })
                        .onMessage(AskSeeds.class, ask -> {
                            unansweredSeeds
                                    .get()
                                    .thenAccept(seeds -> ask.replyTo().tell(new SeedReport(seeds)));
                            return Behaviors.same();
                        })
                        .build())
                .onFailure(SupervisorStrategy.restart());
    }

    private static CompletionStage<Optional<Plan>> plan(Plans plans, boolean cached) {
        Optional<Plan> latest = plans.latest();
        return cached && latest.isPresent() ? CompletableFuture.completedFuture(latest) : plans.next();
    }
}
