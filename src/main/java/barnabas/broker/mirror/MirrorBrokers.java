package barnabas.broker.mirror;

import barnabas.broker.Answers;
import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.Leaders;
import barnabas.broker.mirror.MirrorResponder.GroupOffsets;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.group.CopiedOffset;
import barnabas.group.CopiedOffsets;
import barnabas.group.GroupRequest;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.protocol.Errors;

/** Asks the {@link MirrorResponder} of each broker. No stage fails. Thread-safe. */
public final class MirrorBrokers {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

    /** Far below the largest message between brokers, also if each character takes three bytes. */
    private static final int MESSAGE_CHARS_MAX = 256 * 1024;

    private static final int OFFSET_CHARS = 100;

    private final ClusterView cluster;
    private final BrokerService<MirrorResponder.Command> service;

    public MirrorBrokers(MirrorParts parts) {
        this.cluster = parts.cluster();
        this.service = new BrokerService<>(cluster, MirrorResponder.NAME, FeatureLevel.MIRRORS, ANSWER_MAX);
    }

    public CompletionStage<MirrorReports> reports(String mirror) {
        return reports(mirror, false);
    }

    /** The same, and before a forced promotion with the check of {@link MirrorResponder.Describe}. */
    public CompletionStage<MirrorReports> reports(String mirror, boolean checksRetention) {
        return service.<MirrorResponder.Report>askAll(
                        cluster.registered(), replyTo -> new MirrorResponder.Describe(mirror, replyTo, checksRetention))
                .thenApply(answers -> MirrorReports.of(answers.received(), answers.silent()));
    }

    /** Why the first broker that cannot use the source's file cannot. A broker that is down says so when it leads. */
    public CompletionStage<Optional<String>> fileFault(String mirror) {
        return service.<MirrorResponder.FileReport>askAll(
                        cluster.registered(), replyTo -> new MirrorResponder.CheckFile(mirror, replyTo))
                .thenApply(answers -> answers.received().entrySet().stream()
                        .filter(answer -> answer.getValue().fault() != null)
                        .map(answer -> "On broker " + answer.getKey() + ", "
                                + answer.getValue().fault())
                        .findFirst());
    }

    CompletionStage<SortedMap<BrokerId, MirrorResponder.DiskUse>> diskUse() {
        return service.askAll(cluster.registered(), MirrorResponder.MeasureDisk::new)
                .thenApply(Answers::received);
    }

    /** Sends the offsets to the coordinators, and completes with the errors of the groups that have one. */
    CompletionStage<SortedMap<String, Errors>> storeOffsets(List<GroupRequest.CopyOffsets> groups, boolean isFinal) {
        SortedMap<String, Errors> errors = new ConcurrentSkipListMap<>();
        Map<BrokerId, List<GroupRequest.CopyOffsets>> byCoordinator = new HashMap<>();
        for (GroupRequest.CopyOffsets group : groups) {
            PartitionId partition = GroupCoordinators.partitionOf(cluster.image(), group.group());
            Leaders.Leader coordinator =
                    partition == null ? null : cluster.leaders().leader(partition);
            if (coordinator == null) {
                errors.put(group.group(), Errors.COORDINATOR_NOT_AVAILABLE);
            } else {
                byCoordinator
                        .computeIfAbsent(coordinator.broker(), broker -> new ArrayList<>())
                        .add(group);
            }
        }
        List<CompletionStage<Boolean>> sent = new ArrayList<>();
        byCoordinator.forEach((broker, its) -> {
            CompletionStage<Boolean> answers = CompletableFuture.completedFuture(true);
            for (List<GroupOffsets> message : inMessages(its)) {
                answers = answers.thenCompose(hasAnswered -> store(broker, message, hasAnswered, isFinal, errors));
            }
            sent.add(answers);
        });
        return Stages.all(sent).thenApply(done -> errors);
    }

    /** Completes with whether the broker has answered. One that has not gets no further message. */
    private CompletionStage<Boolean> store(
            BrokerId broker,
            List<GroupOffsets> groups,
            boolean hasAnswered,
            boolean isFinal,
            Map<String, Errors> errors) {
        CompletableFuture<MirrorResponder.Stored> answer = hasAnswered
                ? service.ask(broker, replyTo -> new MirrorResponder.StoreOffsets(groups, isFinal, replyTo))
                : CompletableFuture.failedFuture(new TimeoutException());
        return answer.handle((stored, silent) -> {
            for (int i = 0; i < groups.size(); i++) {
                Errors error = stored == null
                        ? Errors.REQUEST_TIMED_OUT
                        : stored.errors().get(i);
                if (error != Errors.NONE) {
                    // A group can be divided, and a higher offset in one part must not hide what another part lacks.
                    errors.merge(
                            groups.get(i).group(),
                            error,
                            (first, later) -> first == CopiedOffsets.OWN_OFFSET_IS_HIGHER ? later : first);
                }
            }
            return stored != null;
        });
    }

    /** A group with many offsets is divided too. */
    private static List<List<GroupOffsets>> inMessages(List<GroupRequest.CopyOffsets> groups) {
        List<List<GroupOffsets>> messages = new ArrayList<>();
        int chars = MESSAGE_CHARS_MAX;
        for (GroupRequest.CopyOffsets group : groups) {
            GroupOffsets part = null;
            for (CopiedOffset offset : group.offsets()) {
                if (chars >= MESSAGE_CHARS_MAX) {
                    messages.add(new ArrayList<>());
                    chars = 0;
                    part = null;
                }
                if (part == null) {
                    part = new GroupOffsets(group.group(), group.isForShareGroup(), new ArrayList<>());
                    messages.getLast().add(part);
                    chars += group.group().length();
                }
                part.offsets().add(offset);
                chars += OFFSET_CHARS
                        + offset.topic().length()
                        + offset.metadata().length();
            }
        }
        return messages;
    }
}
