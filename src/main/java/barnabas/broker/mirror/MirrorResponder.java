package barnabas.broker.mirror;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.broker.BrokerService;
import barnabas.broker.balance.DiskSpace;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.group.CopiedOffset;
import barnabas.group.GroupRequest;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.mirror.Findings;
import barnabas.mirror.PartitionReport;
import barnabas.model.PartitionId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The actor on each broker that reports on its part in a mirror, and passes copied offsets on to its coordinators. */
public record MirrorResponder(
        MirrorParts parts, RunningMirrors running, GroupCoordinators coordinators, DiskSpace disk) {
    /** Requests and answers may be large, so this name is among the {@code large-message-destinations}. */
    public static final String NAME = "mirrors";

    sealed interface Command extends BrokerService.Message {}

    record CheckFile(String mirror, ActorRef<FileReport> replyTo) implements Command {}

    /** @param fault null if the source's file can be used */
    record FileReport(@Nullable String fault) implements BrokerService.Message {}

    record MeasureDisk(ActorRef<DiskUse> replyTo) implements Command {}

    /** @param usedShare 0 if it is not known */
    record DiskUse(double usedShare) implements BrokerService.Message {}

    /** @param checksRetention whether the reports of held copies say if retention is due, which reads their logs (rule Y27) */
    record Describe(String mirror, ActorRef<Report> replyTo, boolean checksRetention) implements Command {}

    /** @param fileFault why this broker cannot use the source's file; null if it can */
    record Report(
            List<PartitionReport> partitions,
            Findings findings,
            @Nullable String fileFault) implements BrokerService.CompressedMessage {}

    /** @param isFinal whether a planned promotion stores its offsets once more, after it has promoted the topics */
    record StoreOffsets(List<GroupOffsets> groups, boolean isFinal, ActorRef<Stored> replyTo) implements Command {}

    record GroupOffsets(String group, boolean isShareGroup, List<CopiedOffset> offsets) {}

    /** @param errors in the order of the groups */
    record Stored(List<Errors> errors) implements BrokerService.Message {}

    public Behavior<?> behavior() {
        return Behaviors.receive(Command.class)
                .onMessage(CheckFile.class, check -> answer(check.replyTo(), checkFile(check.mirror())))
                .onMessage(MeasureDisk.class, measure -> answer(measure.replyTo(), measureDisk()))
                .onMessage(
                        Describe.class,
                        describe -> answer(
                                describe.replyTo(),
                                new LocalReports(parts, running).of(describe.mirror(), describe.checksRetention())))
                .onMessage(StoreOffsets.class, store -> answer(store.replyTo(), store(store)))
                .build();
    }

    private static <A> Behavior<Command> answer(ActorRef<A> replyTo, CompletionStage<A> answer) {
        answer.thenAccept(replyTo::tell);
        return Behaviors.same();
    }

    private CompletionStage<FileReport> checkFile(String mirror) {
        return CompletableFuture.supplyAsync(() -> parts.files().read(mirror), parts.blocking())
                .thenApply(source ->
                        new FileReport(source instanceof Source.Unusable unusable ? unusable.reason() : null));
    }

    private CompletionStage<DiskUse> measureDisk() {
        return disk.read()
                .thenApply(space -> new DiskUse(space.map(known -> 1 - (double) known.freeBytes() / known.sizeBytes())
                        .orElse(0.0)));
    }

    private CompletionStage<Stored> store(StoreOffsets request) {
        MetadataImage image = parts.cluster().image();
        return Stages.all(request.groups().stream()
                        .map(group -> store(image, group, request.isFinal()))
                        .toList())
                .thenApply(Stored::new);
    }

    private CompletionStage<Errors> store(MetadataImage image, GroupOffsets group, boolean isFinal) {
        PartitionId coordinator = GroupCoordinators.partitionOf(image, group.group());
        // A late round must not set back the offsets of a promotion. So those count only when this broker refuses
        // rounds.
        List<CopiedOffset> offsets = group.offsets().stream()
                .filter(offset -> isFinal == isPromoted(image.topic(offset.topicId())))
                .toList();
        return coordinator == null
                        || (isFinal && offsets.size() < group.offsets().size())
                ? CompletableFuture.completedFuture(Errors.COORDINATOR_NOT_AVAILABLE)
                : coordinators.copyOffsets(
                        coordinator, new GroupRequest.CopyOffsets(group.group(), group.isShareGroup(), offsets));
    }

    private static boolean isPromoted(@Nullable TopicImage topic) {
        return topic != null && !topic.isMirrored();
    }
}
