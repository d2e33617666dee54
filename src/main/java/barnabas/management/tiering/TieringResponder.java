package barnabas.management.tiering;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.broker.BrokerService;
import barnabas.broker.ReplicaDirectory;
import barnabas.management.tiering.TieringViews.BrokerTiering;
import barnabas.management.tiering.TieringViews.TieredPartition;
import barnabas.model.BrokerId;
import barnabas.model.TopicPartition;
import barnabas.partition.Replica;
import barnabas.tier.RemoteStatus;
import barnabas.tier.StoreHealth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The actor on each broker that reports on its store and on the tiered partitions that it leads. It answers from
 * memory, so also while the store hangs.
 *
 * @param blocking threads on which thousands of partitions may be checked
 */
record TieringResponder(BrokerId self, ReplicaDirectory replicas, Supplier<StoreHealth> store, Executor blocking) {
    /** Answers may be large, so this name is among the {@code large-message-destinations}. */
    static final String NAME = "tiering";

    private static final int NAMED_MAX = 5;

    sealed interface Command extends BrokerService.Message {}

    record DescribeStore(ActorRef<StoreReport> replyTo) implements Command {}

    record StoreReport(BrokerTiering broker) implements BrokerService.Message {}

    /** Asks for the partitions above {@code after}, up to and including {@code last}. */
    record DescribeTopic(String topic, int after, int last, ActorRef<TopicReport> replyTo) implements Command {
        boolean includes(TopicPartition partition) {
            return partition.topic().equals(topic) && partition.partition() > after && partition.partition() <= last;
        }
    }

    record TopicReport(List<TieredPartition> partitions) implements BrokerService.CompressedMessage {}

    Behavior<Command> behavior() {
        return Behaviors.receive(Command.class)
                .onMessage(DescribeStore.class, ask -> answer(ask.replyTo(), this::describeStore))
                .onMessage(DescribeTopic.class, ask -> answer(ask.replyTo(), () -> new TopicReport(led(ask::includes))))
                .build();
    }

    private <A> Behavior<Command> answer(ActorRef<A> replyTo, Supplier<A> report) {
        blocking.execute(() -> replyTo.tell(report.get()));
        return Behaviors.same();
    }

    private StoreReport describeStore() {
        StoreHealth health = store.get();
        List<TieredPartition> led = led(any -> true);
        return new StoreReport(new BrokerTiering(
                self.value(),
                health.store(),
                health.failure(),
                BrokerId.numbers(health.notSharedWith()),
                health.unknownTopics().stream().limit(NAMED_MAX).toList(),
                led.size(),
                led.stream().mapToLong(TieredPartition::remoteBytes).sum(),
                led.stream().mapToLong(TieredPartition::lagBytes).sum(),
                led.stream()
                        .filter(TieredPartition::lags)
                        .sorted(Comparator.comparingLong(TieredPartition::lagBytes)
                                .reversed())
                        .limit(NAMED_MAX)
                        .toList(),
                led.stream()
                        .filter(each -> each.damage() != null)
                        .limit(NAMED_MAX)
                        .toList(),
                led.stream()
                        .filter(each -> each.readerWaitsFor() != null)
                        .sorted(Comparator.comparingLong(TieredPartition::readerWaitMs)
                                .reversed())
                        .limit(NAMED_MAX)
                        .toList()));
    }

    private List<TieredPartition> led(Predicate<TopicPartition> wanted) {
        List<TieredPartition> led = new ArrayList<>();
        for (Replica replica : replicas.all()) {
            RemoteStatus status =
                    wanted.test(replica.topicPartition()) ? replica.store().status() : null;
            if (status != null) {
                led.add(TieredPartition.of(replica.topicPartition(), status));
            }
        }
        return led;
    }
}
