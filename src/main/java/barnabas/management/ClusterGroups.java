package barnabas.management;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Scheduler;
import barnabas.broker.Leaders.Leader;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/**
 * Reads the consumer groups of the whole cluster for {@code /api/groups}. Each broker knows only the groups that it
 * coordinates, so this class asks the {@link GroupsResponder} of every broker. Thread-safe.
 */
final class ClusterGroups {
    private static final Views.Groups NOT_TOLD = new Views.Groups(List.of(), true, null);

    private final ManagementServices services;
    private final GroupResponders doors;

    ClusterGroups(ManagementServices services, Scheduler scheduler) {
        this.services = services;
        this.doors = new GroupResponders(services, scheduler);
    }

    /**
     * The first {@code limit} groups of the cluster after the name {@code after}, in order of their names. A broker
     * that does not answer in time is left out.
     */
    CompletionStage<Views.Groups> groups(int limit, String after) {
        MetadataImage image = services.metadata().image();
        List<CompletableFuture<Views.Groups>> pages = new ArrayList<>();
        for (BrokerImage broker : image.brokers().values()) {
            if (services.leaders().isAlive(broker.id())) {
                pages.add(doors.ask(
                                broker.id(),
                                (ActorRef<GroupsResponder.Listed> replyTo) ->
                                        new GroupsResponder.ListGroups(limit, after, replyTo))
                        .handle((listed, late) -> listed == null ? NOT_TOLD : listed.groups()));
            }
        }
        if (!isLed(services, Topic.GROUP_METADATA_TOPIC_NAME)) {
            pages.add(CompletableFuture.completedFuture(NOT_TOLD));
        }
        return CompletableFuture.allOf(pages.toArray(CompletableFuture[]::new))
                .thenApply(done -> GroupPages.merge(
                        pages.stream().map(CompletableFuture::join).toList(), limit));
    }

    /** Whether all partitions of an internal topic have a leader, and with it a coordinator. */
    static boolean isLed(ManagementServices services, String name) {
        TopicImage topic = services.metadata().image().topic(name);
        return topic == null
                || topic.partitions().stream()
                        .allMatch(partition -> services.leaders().leader(topic, partition.partition()) != null);
    }

    /**
     * The group, or null with NONE if it does not exist. Any other error says why its coordinator could not be asked.
     */
    CompletionStage<GroupsReader.Found> group(String id) {
        Leader coordinator = doors.coordinator(id);
        if (coordinator == null) {
            Errors error = doors.partitionOf(id) == null ? Errors.NONE : Errors.COORDINATOR_NOT_AVAILABLE;
            return CompletableFuture.completedFuture(new GroupsReader.Found(error, null));
        }
        return doors.ask(
                        coordinator.broker(),
                        (ActorRef<GroupsResponder.Described> replyTo) -> new GroupsResponder.DescribeGroup(id, replyTo))
                .thenCompose(this::measured)
                .exceptionally(late -> new GroupsReader.Found(Errors.REQUEST_TIMED_OUT, null));
    }

    private CompletionStage<GroupsReader.Found> measured(GroupsResponder.Described described) {
        Views.Group group = described.group();
        return group == null
                ? CompletableFuture.completedFuture(new GroupsReader.Found(described.error(), null))
                : measured(withUncommitted(group))
                        .thenApply(offsets -> new GroupsReader.Found(Errors.NONE, group.with(offsets)));
    }

    /** The committed offsets, and -1 for the other partitions of the topics that the group has committed or reads. */
    private List<Views.GroupOffset> withUncommitted(Views.Group group) {
        Map<String, Map<Integer, Views.GroupOffset>> topics = new TreeMap<>();
        group.members().stream()
                .flatMap(member -> member.partitions().stream())
                .forEach(partition -> topics.putIfAbsent(partition.replaceFirst("-\\d+$", ""), new TreeMap<>()));
        group.offsets().forEach(offset -> topics.computeIfAbsent(offset.topic(), any -> new TreeMap<>())
                .put(offset.partition(), offset));
        MetadataImage image = services.metadata().image();
        topics.forEach((name, offsets) -> {
            TopicImage topic = image.topic(name);
            for (int partition = 0;
                    topic != null && partition < topic.partitions().size();
                    partition++) {
                offsets.putIfAbsent(partition, new Views.GroupOffset(name, partition, -1, "", null, null, null));
            }
        });
        return topics.values().stream()
                .flatMap(offsets -> offsets.values().stream())
                .toList();
    }

    /** Adds the lag to the offsets. The leaders of the partitions know it. */
    private CompletionStage<List<Views.GroupOffset>> measured(List<Views.GroupOffset> offsets) {
        Views.GroupOffset[] measured = offsets.toArray(Views.GroupOffset[]::new);
        List<Integer> places = IntStream.range(0, measured.length).boxed().toList();
        return CompletableFuture.allOf(
                        GroupResponders.byLeader(
                                        places,
                                        place -> doors.leader(measured[place].topic(), measured[place].partition()))
                                .stream()
                                .map(part -> measure(part.leader(), part.asked(), measured))
                                .toArray(CompletableFuture[]::new))
                .thenApply(done -> List.of(measured));
    }

    /** If the leader does not answer, its offsets stay without a lag. */
    private CompletableFuture<?> measure(BrokerId leader, List<Integer> places, Views.GroupOffset[] offsets) {
        List<GroupsResponder.Position> positions = places.stream()
                .map(place -> offsets[place])
                .map(offset -> new GroupsResponder.Position(offset.topic(), offset.partition(), offset.committed()))
                .toList();
        return doors.ask(
                        leader,
                        (ActorRef<GroupsResponder.Measured> replyTo) ->
                                new GroupsResponder.MeasureLags(positions, replyTo))
                .handle((answer, late) -> {
                    for (int i = 0; answer != null && i < places.size(); i++) {
                        int place = places.get(i);
                        offsets[place] = offsets[place].behind(answer.lags().get(i));
                    }
                    return answer;
                });
    }
}
