package barnabas.broker;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import barnabas.config.TopicSettings;
import barnabas.consensus.Membership;
import barnabas.metadata.BalancePolicy;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicIdPartition;
import barnabas.partition.ReplicaCommand;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Starts exactly the replicas that the committed metadata assign to this broker, restarts those that end, and notifies
 * them of changes (rule F4). Each broker has one, as the entity of its {@code broker} shard.
 *
 * <pre>
 * serving  --Stop----------------------------------------------> stopping
 * stopping --all replicas have ended, the metadata log's last--> stopped
 * </pre>
 *
 * <p>The sender of Stop watches this actor to learn when it has stopped.
 */
public final class BrokerEntity {
    public sealed interface Command {}

    /** This broker has a newer image. */
    public record ImageChanged(MetadataImage image) implements Command {}

    /** A committed record has deleted a topic. This broker may never have had an image with that topic. */
    public record TopicDeleted(Uuid topicId) implements Command {}

    /** Closes all replicas cleanly, then stops. */
    public record Stop() implements Command {}

    record ReplicaStarting(PartitionId partition, ActorRef<ReplicaCommand> replica) implements Command {}

    private record ReplicaEnded(PartitionId partition, ActorRef<ReplicaCommand> replica) implements Command {}

    private record StartMissing() implements Command {}

    private record CheckRetention() implements Command {}

    private record CheckCompaction() implements Command {}

    /**
     * The partitions that had files on this broker's disk when it started. Meanwhile their topics may have been
     * deleted, or their replicas moved to other brokers.
     */
    public interface Leftovers {
        /** The partitions that had files. Their topics are known by id only. */
        List<TopicIdPartition> partitions();

        /**
         * A replica has moved from this broker to another one. Its epoch and vote in {@code state.log} must be kept
         * until the topic is deleted.
         */
        void markMoved(TopicIdPartition partitionKey);

        /**
         * Deletes what is left of a topic. Partitions in {@code running} are left out, because their replicas delete
         * their own data.
         */
        void remove(Uuid topicId, Set<Integer> running);
    }

    /** If a replica has not reported after this time, the broker requests its start again. */
    private static final Duration START_RETRY = Duration.ofMillis(500);

    /**
     * Replicas start on the threads that also serve the links. Behind a thousand starts, a ping would wait for so long
     * that the other brokers take this one for dead.
     */
    private static final int STARTS_AT_ONCE = 16;

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final BrokerId self;
    private final Consumer<String> startPartition;
    private final ReplicaDirectory directory;
    private final PartitionId metadataLog;
    private final Supplier<Membership> metadataFounders;
    private final Function<TopicImage, TopicSettings> settings;
    private final Leftovers leftovers;
    private final Supplier<Duration> compactionCheck;
    private final Map<PartitionId, ActorRef<ReplicaCommand>> running = new HashMap<>();
    /** Replicas that have not been requested yet, because too many others are starting. */
    private final Set<PartitionId> queuedStarts = new LinkedHashSet<>();
    /** Replicas that were requested and have not reported yet. */
    private final Set<PartitionId> pendingStarts = new HashSet<>();
    /** Replicas that were requested and have not reported yet, and whose topic has been deleted meanwhile. */
    private final Set<PartitionId> deletedWhileStarting = new HashSet<>();

    private BrokerAssignment assignment;

    private BrokerEntity(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            BrokerId self,
            long incarnation,
            Consumer<String> startPartition,
            ReplicaDirectory directory,
            PartitionId metadataLog,
            Supplier<Membership> metadataFounders,
            Function<TopicImage, TopicSettings> settings,
            Leftovers leftovers,
            Supplier<Duration> compactionCheck) {
        this.context = context;
        this.timers = timers;
        this.self = self;
        this.assignment = new BrokerAssignment(MetadataImage.EMPTY, self, incarnation);
        this.startPartition = startPartition;
        this.directory = directory;
        this.metadataLog = metadataLog;
        this.metadataFounders = metadataFounders;
        this.settings = settings;
        this.leftovers = leftovers;
        this.compactionCheck = compactionCheck;
    }

    /**
     * Creates the entity. Only {@link Shards} calls this.
     *
     * @param incarnation of this start of the broker, as in its registration
     * @param metadata has the newest image; {@link ImageChanged} announces each later one
     * @param metadataFounders the replicas that created the metadata log (rule M2)
     * @param startPartition starts the replica with the given entity id
     * @param compactionCheck how often replicas are asked to compact; read again when the configuration of brokers
     *     changes
     */
    public static Behavior<Command> create(
            BrokerId self,
            long incarnation,
            Consumer<String> startPartition,
            ReplicaDirectory directory,
            MetadataCache metadata,
            PartitionId metadataLog,
            Supplier<Membership> metadataFounders,
            Function<TopicImage, TopicSettings> settings,
            Leftovers leftovers,
            Duration retentionCheck,
            Supplier<Duration> compactionCheck) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.setLoggerName(BrokerEntity.class);
            timers.startTimerWithFixedDelay(new CheckRetention(), retentionCheck);
            BrokerEntity broker = new BrokerEntity(
                    context,
                    timers,
                    self,
                    incarnation,
                    startPartition,
                    directory,
                    metadataLog,
                    metadataFounders,
                    settings,
                    leftovers,
                    compactionCheck);
            directory.setListener(context.getSelf());
            broker.checkCompactionLater();
            broker.requestStart(metadataLog);
            broker.onImageChanged(metadata.image());
            return broker.serving();
        }));
    }

    private Behavior<Command> serving() {
        return Behaviors.receive(Command.class)
                .onMessage(ReplicaStarting.class, this::onReplicaStarting)
                .onMessage(ReplicaEnded.class, this::onReplicaEnded)
                .onMessage(ImageChanged.class, changed -> onImageChanged(changed.image()))
                .onMessage(TopicDeleted.class, this::onTopicDeleted)
                .onMessage(StartMissing.class, start -> onStartMissing())
                .onMessage(
                        CheckRetention.class,
                        check -> tellAll(new ReplicaCommand.ApplyRetention(assignment.isUpToDate())))
                .onMessage(CheckCompaction.class, check -> onCheckCompaction())
                .onMessage(Stop.class, stop -> onStop())
                .build();
    }

    private Behavior<Command> onCheckCompaction() {
        checkCompactionLater();
        return tellAll(new ReplicaCommand.Compact());
    }

    private void checkCompactionLater() {
        timers.startSingleTimer(new CheckCompaction(), compactionCheck.get());
    }

    private void requestStart(PartitionId partition) {
        if (!pendingStarts.contains(partition)) {
            queuedStarts.add(partition);
            startQueued();
        }
    }

    private void startQueued() {
        Iterator<PartitionId> queued = queuedStarts.iterator();
        while (queued.hasNext() && pendingStarts.size() < STARTS_AT_ONCE) {
            PartitionId partition = queued.next();
            queued.remove();
            pendingStarts.add(partition);
            startPartition.accept(partition.entityId(self));
        }
        if (!pendingStarts.isEmpty() && !timers.isTimerActive(StartMissing.class)) {
            timers.startSingleTimer(StartMissing.class, new StartMissing(), START_RETRY);
        }
    }

    private Behavior<Command> onStartMissing() {
        pendingStarts.forEach(partition -> startPartition.accept(partition.entityId(self)));
        if (!pendingStarts.isEmpty()) {
            timers.startSingleTimer(StartMissing.class, new StartMissing(), START_RETRY);
        }
        return Behaviors.same();
    }

    private Behavior<Command> onReplicaStarting(ReplicaStarting starting) {
        PartitionId partition = starting.partition();
        pendingStarts.remove(partition);
        queuedStarts.remove(partition);
        startQueued();
        watch(starting);
        if (deletedWhileStarting.remove(partition)) {
            starting.replica().tell(new ReplicaCommand.Delete());
            return Behaviors.same();
        }
        if (assignment.wasMovedAway(partition)) {
            stopUnassigned(partition, starting.replica());
            return Behaviors.same();
        }
        announceEra(assignment.image().partition(partition.topicId(), partition.partition()), starting.replica());
        retarget(partition, starting.replica());
        TopicImage topic = assignment.image().topic(partition.topicId());
        if (topic != null) {
            // The replica may have been created with the settings of an older image. After a crash, it restarts with
            // its first settings.
            starting.replica().tell(new ReplicaCommand.Reconfigure(settings.apply(topic)));
        }
        return Behaviors.same();
    }

    private void watch(ReplicaStarting starting) {
        ActorRef<ReplicaCommand> former = running.put(starting.partition(), starting.replica());
        if (!starting.replica().equals(former)) {
            context.watchWith(starting.replica(), new ReplicaEnded(starting.partition(), starting.replica()));
        }
    }

    private Behavior<Command> onReplicaEnded(ReplicaEnded ended) {
        directory.remove(ended.partition(), ended.replica());
        if (running.remove(ended.partition(), ended.replica()) && isAssigned(ended.partition())) {
            context.getLog().warn("partition={} stopped unexpectedly, restarting it", ended.partition());
            requestStart(ended.partition());
        }
        return Behaviors.same();
    }

    private boolean isAssigned(PartitionId partition) {
        return partition.equals(metadataLog) || assignment.has(partition);
    }

    /** Rule Y2: unlike a target, an era counts also if the image is not up to date. */
    private static void announceEra(@Nullable PartitionImage partition, ActorRef<ReplicaCommand> replica) {
        if (partition != null && partition.firstEpochOfEra() > 0) {
            replica.tell(new ReplicaCommand.LearnEra());
        }
    }

    private void retarget(PartitionId partition, ActorRef<ReplicaCommand> replica) {
        ReplicaCommand.Retarget target = partition.equals(metadataLog)
                ? ReplicaTargets.ofMetadata(assignment.image(), metadataFounders.get())
                : ReplicaTargets.of(assignment.image(), partition);
        if (assignment.isUpToDate() && !target.voters().isEmpty()) {
            replica.tell(target);
        }
    }

    /**
     * Sends the targets again when the data directory of any broker has changed, or when the image has just caught up.
     * A broker that is new, or that has another data directory, can be part of any target. So can one that is draining.
     */
    private void retargetAll(BrokerAssignment older) {
        boolean caughtUp = assignment.isUpToDate() && !older.isUpToDate();
        boolean drainsChanged = !BalancePolicy.of(assignment.image())
                .draining()
                .equals(BalancePolicy.of(older.image()).draining());
        if (caughtUp || drainsChanged || !directoryIds(assignment.image()).equals(directoryIds(older.image()))) {
            running.forEach(this::retarget);
        }
        if (caughtUp) {
            running.forEach(this::stopUnassigned);
            leftovers.partitions().forEach(this::startToDelete);
        }
    }

    private void stopUnassigned(PartitionId partition, ActorRef<ReplicaCommand> replica) {
        if (assignment.wasMovedAway(partition)) {
            context.getLog().info("partition={} was moved to other brokers, deleting the local replica", partition);
            replica.tell(new ReplicaCommand.Leave());
            leftovers.markMoved(partition.topicIdPartition());
        }
    }

    /**
     * Deletes a partition that was moved away while this broker was offline. Its replica is started first, because only
     * a running replica deletes its files.
     */
    private void startToDelete(TopicIdPartition partitionKey) {
        TopicImage topic = assignment.image().topic(partitionKey.topicId());
        if (topic != null) {
            PartitionId partition = new PartitionId(topic.name(), partitionKey.partition(), topic.id());
            if (assignment.wasMovedAway(partition) && !running.containsKey(partition)) {
                requestStart(partition);
            }
        }
    }

    private static Map<BrokerId, Uuid> directoryIds(MetadataImage of) {
        Map<BrokerId, Uuid> disks = new HashMap<>();
        of.brokers().values().forEach(broker -> disks.put(broker.id(), broker.directory()));
        return disks;
    }

    /** Images share the topics that have not changed, so comparing most topics costs nothing. */
    private Behavior<Command> onImageChanged(MetadataImage newer) {
        BrokerAssignment before = assignment;
        assignment = new BrokerAssignment(newer, self, before.incarnation());
        MetadataImage older = before.image();
        boolean newClusterConfigs = !newer.clusterConfigs().equals(older.clusterConfigs());
        if (newClusterConfigs || !newer.brokers().equals(older.brokers())) {
            retargetAll(before);
        }
        if (!newer.metadataVoters().equals(older.metadataVoters()) && running.containsKey(metadataLog)) {
            retarget(metadataLog, running.get(metadataLog));
        }
        boolean newDefaults = newClusterConfigs || !newer.brokerConfigs(self).equals(older.brokerConfigs(self));
        if (newDefaults) {
            checkCompactionLater();
        }
        for (TopicImage topic : newer.topics().values()) {
            TopicImage former = older.topic(topic.id());
            if (!topic.equals(former)) {
                placeReplicas(topic, former);
            }
            if (newDefaults || (former != null && !former.configs().equals(topic.configs()))) {
                reconfigure(topic);
            }
        }
        return Behaviors.same();
    }

    private void placeReplicas(TopicImage topic, @Nullable TopicImage former) {
        for (PartitionImage partition : topic.partitions()) {
            PartitionId id = new PartitionId(topic.name(), partition.partition(), topic.id());
            ActorRef<ReplicaCommand> replica = running.get(id);
            if (replica == null && partition.replicas().contains(self)) {
                requestStart(id);
            } else if (replica != null
                    && former != null
                    && !partition.equals(former.partition(partition.partition()))) {
                announceEra(partition, replica);
                retarget(id, replica);
                stopUnassigned(id, replica);
            }
        }
    }

    private void reconfigure(TopicImage topic) {
        ReplicaCommand.Reconfigure changed = new ReplicaCommand.Reconfigure(settings.apply(topic));
        for (PartitionImage partition : topic.partitions()) {
            ActorRef<ReplicaCommand> replica =
                    running.get(new PartitionId(topic.name(), partition.partition(), topic.id()));
            if (replica != null) {
                replica.tell(changed);
            }
        }
    }

    /** Comes AFTER an image without the topic. Otherwise the replicas that end here would be started again. */
    private Behavior<Command> onTopicDeleted(TopicDeleted deleted) {
        Set<Integer> removingThemselves = new HashSet<>();
        running.forEach((partition, replica) -> {
            if (partition.topicId().equals(deleted.topicId())) {
                removingThemselves.add(partition.partition());
                replica.tell(new ReplicaCommand.Delete());
            }
        });
        for (PartitionId partition : List.copyOf(pendingStarts)) {
            if (partition.topicId().equals(deleted.topicId())) {
                removingThemselves.add(partition.partition());
                pendingStarts.remove(partition);
                deletedWhileStarting.add(partition);
            }
        }
        queuedStarts.removeIf(partition -> partition.topicId().equals(deleted.topicId()));
        startQueued();
        leftovers.remove(deleted.topicId(), removingThemselves);
        return Behaviors.same();
    }

    private Behavior<Command> tellAll(ReplicaCommand command) {
        running.values().forEach(replica -> replica.tell(command));
        return Behaviors.same();
    }

    // Phase stopping. The metadata log's replica stops last, because the other replicas depend on the metadata.

    private Behavior<Command> onStop() {
        running.forEach((partition, replica) -> {
            if (!partition.equals(metadataLog)) {
                replica.tell(new ReplicaCommand.Stop());
            }
        });
        return stopping();
    }

    private Behavior<Command> stopping() {
        if (running.isEmpty()) {
            return Behaviors.stopped();
        }
        ActorRef<ReplicaCommand> metadata = running.get(metadataLog);
        if (running.size() == 1 && metadata != null) {
            metadata.tell(new ReplicaCommand.Stop());
        }
        return Behaviors.receive(Command.class)
                .onMessage(ReplicaEnded.class, this::onReplicaStopped)
                .onMessage(ReplicaStarting.class, this::onReplicaStartingLate)
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }

    private Behavior<Command> onReplicaStopped(ReplicaEnded ended) {
        directory.remove(ended.partition(), ended.replica());
        running.remove(ended.partition(), ended.replica());
        return stopping();
    }

    /** The replica was requested before the broker began to stop, or it has just crashed and restarted. */
    private Behavior<Command> onReplicaStartingLate(ReplicaStarting starting) {
        watch(starting);
        if (!starting.partition().equals(metadataLog)) {
            starting.replica().tell(new ReplicaCommand.Stop());
        }
        return Behaviors.same();
    }
}
