package barnabas.management.messages;

import barnabas.broker.Answers;
import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.management.messages.MessagesResponder.Batches;
import barnabas.management.messages.MessagesResponder.Command;
import barnabas.management.messages.MessagesResponder.Outcomes;
import barnabas.management.messages.MessagesResponder.Part;
import barnabas.management.messages.MessagesResponder.Position;
import barnabas.management.messages.MessagesResponder.Transactional;
import barnabas.management.messages.MessagesResponder.Written;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Reads batches from the leaders of a topic's partitions, and writes to them. It asks the {@link MessagesResponder} of
 * each. Thread-safe.
 */
final class ClusterMessages {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(6);

    /** The most partitions in one question, so that it fits into one message. */
    private static final int ASKED_AT_ONCE = 200;

    private final ClusterView cluster;
    private final BrokerService<Command> service;

    ClusterMessages(ClusterView cluster) {
        this.cluster = cluster;
        this.service = new BrokerService<>(cluster, MessagesResponder.NAME, MessagesResponder.LEVEL, ANSWER_MAX);
    }

    /**
     * Reads batches of some of the partitions, about a megabyte from each leader. Never fails. A partition that cannot
     * be read now is left out.
     *
     * @param from the offset for each partition. Those that come first are preferred
     */
    CompletionStage<List<Part>> read(TopicImage topic, Map<Integer, Long> from) {
        Map<BrokerId, List<Position>> questions = new LinkedHashMap<>();
        from.forEach((partition, offset) -> {
            BrokerId broker = reader(topic, partition);
            if (broker != null) {
                List<Position> question = questions.computeIfAbsent(broker, first -> new ArrayList<>());
                if (question.size() < ASKED_AT_ONCE) {
                    question.add(new Position(partition, offset));
                }
            }
        });
        return Answers.of(
                        questions.keySet(),
                        broker -> read(broker, topic.name(), questions.getOrDefault(broker, List.of())))
                .thenApply(answers -> answers.received().values().stream()
                        .flatMap(List::stream)
                        .toList());
    }

    /** Adds to each message of a transaction how that has ended, if its partition's leader says so. Never fails. */
    CompletionStage<List<MessageViews.Message>> withOutcomes(TopicImage topic, List<MessageViews.Message> messages) {
        Function<MessageViews.Message, Optional<Transactional>> question =
                message -> Optional.ofNullable(message.producerId())
                        .map(producer -> new Transactional(message.partition(), message.offset(), producer));
        return outcomes(
                        topic,
                        messages.stream()
                                .flatMap(message -> question.apply(message).stream())
                                .toList())
                .thenApply(outcomes -> messages.stream()
                        .map(message -> question.apply(message)
                                .map(outcomes::get)
                                .map(outcome -> message.withOutcome(outcome.word()))
                                .orElse(message))
                        .toList());
    }

    /** How the transactions of these records have ended. Never fails. Those whose leader does not answer are left out. */
    CompletionStage<Map<Transactional, TransactionOutcome>> outcomes(TopicImage topic, List<Transactional> records) {
        boolean allAnswer = cluster.image().featureLevel() >= MessagesResponder.OUTCOMES_LEVEL;
        Map<BrokerId, List<Transactional>> questions = new HashMap<>();
        for (Transactional record : records) {
            BrokerId broker = allAnswer ? reader(topic, record.partition()) : cluster.self();
            if (broker != null) {
                questions.computeIfAbsent(broker, first -> new ArrayList<>()).add(record);
            }
        }
        return Answers.of(
                        questions.keySet(),
                        broker -> service.<Outcomes>ask(
                                broker,
                                replyTo -> new MessagesResponder.FindOutcomes(
                                        topic.name(), questions.getOrDefault(broker, List.of()), replyTo)))
                .thenApply(answers -> {
                    Map<Transactional, TransactionOutcome> all = new HashMap<>();
                    answers.received().forEach((broker, answer) -> {
                        Iterator<String> outcomes = answer.outcomes().iterator();
                        questions
                                .getOrDefault(broker, List.of())
                                .forEach(record -> all.put(record, TransactionOutcome.of(outcomes.next())));
                    });
                    return all;
                });
    }

    /** During an upgrade, the leader may have an older version. Then the replica on this broker is read. */
    private @Nullable BrokerId reader(TopicImage topic, int partition) {
        Leader leader = cluster.leaders().leader(topic, partition);
        return leader == null ? null : service.isAvailableOn(leader.broker()) ? leader.broker() : cluster.self();
    }

    private CompletionStage<List<Part>> read(BrokerId broker, String topic, List<Position> from) {
        return service.<Batches>ask(broker, replyTo -> new MessagesResponder.Read(topic, from, 0, replyTo))
                .thenCompose(batches -> {
                    Part first =
                            batches.parts().isEmpty() ? null : batches.parts().get(0);
                    if (first == null || first.bytes().remaining() == first.size()) {
                        return CompletableFuture.completedFuture(batches.parts());
                    }
                    List<Position> only = from.stream()
                            .filter(position -> position.partition() == first.partition())
                            .toList();
                    ByteBuffer all =
                            ByteBuffer.allocate(first.size()).put(first.bytes().duplicate());
                    return readRest(broker, topic, only, all)
                            .thenApply(isWhole -> isWhole
                                    ? List.of(new Part(
                                            first.partition(), first.error(), first.start(), first.size(), all.flip()))
                                    : List.of());
                });
    }

    /** Requests the rest of a batch that is larger than an answer. Returns false if a compaction has replaced it. */
    private CompletionStage<Boolean> readRest(BrokerId broker, String topic, List<Position> only, ByteBuffer all) {
        return service.<Batches>ask(broker, replyTo -> new MessagesResponder.Read(topic, only, all.position(), replyTo))
                .thenCompose(batches -> {
                    Part next =
                            batches.parts().isEmpty() ? null : batches.parts().get(0);
                    if (next == null || next.size() != all.capacity()) {
                        return CompletableFuture.completedFuture(false);
                    }
                    all.put(next.bytes().duplicate());
                    return all.hasRemaining()
                            ? readRest(broker, topic, only, all)
                            : CompletableFuture.completedFuture(true);
                });
    }

    /** Appends a batch to a partition. Fails if it is unknown whether that has happened. */
    CompletionStage<Written> write(TopicImage topic, int partition, ByteBuffer batch) {
        Leader leader = cluster.leaders().leader(topic, partition);
        if (leader == null) {
            return CompletableFuture.completedFuture(new Written(Errors.LEADER_NOT_AVAILABLE, -1, null));
        }
        if (!service.isAvailableOn(leader.broker())) {
            return CompletableFuture.completedFuture(new Written(
                    Errors.UNSUPPORTED_VERSION,
                    -1,
                    "broker " + leader.broker() + " leads the partition and has an older version"));
        }
        return service.<Written>ask(
                leader.broker(), replyTo -> new MessagesResponder.Write(topic.name(), partition, batch, replyTo));
    }
}
