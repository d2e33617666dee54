package barnabas.simulation.queue;

import barnabas.group.GroupRequest;
import barnabas.group.SharesReplaced;
import barnabas.queue.RedeliveryRequest;
import barnabas.simulation.World;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;

/** What goes wrong, and what operators do. Each seed leaves out some kinds, so that the others meet more often. */
final class Faults {
    private final Simulation simulation;
    private final World world;
    private final List<Runnable> kinds = new ArrayList<>();
    private final long pauseMsMax;

    Faults(Simulation simulation) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.pauseMsMax = world.between(200, 1200);
    }

    void begin() {
        kinds.add(() -> anyPartition().elect());
        List<Runnable> optional = List.of(
                () -> anyPartition().elect(),
                this::electTwice,
                () -> {
                    simulation.coordinator.ail(world.between(100, 1000));
                    world.after(world.between(0, 300), anyPartition()::elect);
                },
                () -> anyPartition().loseLease(world.between(1, 600)),
                () -> anyBroker().restart(),
                simulation.coordinator::failOver,
                this::replaceMember,
                () -> simulation.members.forEach(Member::loseConnection),
                () -> anyPartition().log.compact(),
                this::deleteRecords,
                this::changeSettings,
                this::changeSettings,
                () -> anyBroker().setClock(world.chance(0.5) ? 0 : world.between(-3000, 3000), world.chance(0.7)),
                () -> anyBroker().limitMemory(world.chance(0.4) ? Long.MAX_VALUE : world.between(0, 4000)),
                () -> anyPartition().lettersFailUntilMs = world.nowMs() + world.between(100, 1500),
                this::sendBack,
                this::reset);
        optional.stream().filter(kind -> world.chance(0.5)).forEach(kinds::add);
        next();
    }

    private void next() {
        world.after(world.between(10, pauseMsMax), () -> {
            if (simulation.network.isFaulty()) {
                kinds.get(world.index(kinds.size())).run();
                next();
            }
        });
    }

    private Partition anyPartition() {
        return simulation.partitions.get(world.index(simulation.partitions.size()));
    }

    private Broker anyBroker() {
        return simulation.brokers.get(world.index(simulation.brokers.size()));
    }

    /** The requests of the first of the two leaders arrive when the second one is at work. */
    private void electTwice() {
        Partition partition = anyPartition();
        partition.elect();
        partition.leader().stallLink(world.between(100, 1500));
        world.after(world.between(20, 300), partition::elect);
    }

    private void replaceMember() {
        if (!simulation.members.isEmpty()) {
            simulation.members.remove(world.index(simulation.members.size())).stop(world.chance(0.3));
            world.after(world.between(0, 500), simulation::startMembers);
        }
    }

    private void deleteRecords() {
        Partition partition = anyPartition();
        partition.log.deleteBelow(partition.log.end() - world.between(0, 40));
        partition.changed();
    }

    /** Each broker learns of them at its own time. */
    private void changeSettings() {
        simulation.changeSettings();
        simulation.brokers.forEach(broker -> world.after(simulation.network.delayMs(), broker::configure));
    }

    /** Letters may be older than a reset, and may name a record twice. */
    private void sendBack() {
        for (Partition partition : simulation.partitions) {
            List<Long> letters = partition.deadLetters;
            List<Long> offsets = List.copyOf(letters.subList(
                    Math.max(0, letters.size() - (int) world.between(1, 10)), letters.size()));
            Broker leader = partition.leader();
            if (!offsets.isEmpty()) {
                simulation.network.deliver(
                        () -> leader.sendBack(partition.key, new RedeliveryRequest.Offsets(offsets)));
            }
            if (world.chance(0.5)) {
                RedeliveryRequest failed = new RedeliveryRequest.Failed((int) world.between(1, 10), world.chance(0.3));
                simulation.network.deliver(() -> leader.sendBack(partition.key, failed));
            }
        }
    }

    private void reset() {
        simulation.stopMembers();
        world.after(
                world.between(5, 100),
                () -> simulation.coordinator.call(anyReset(), response -> {
                    if (response instanceof SharesReplaced replaced) {
                        simulation.count(Situation.RESET);
                        simulation.partitions.stream()
                                .filter(each -> replaced.partitions().contains(each.key))
                                .forEach(this::drop);
                    }
                    simulation.startMembers();
                }));
    }

    private void drop(Partition partition) {
        if (world.chance(0.4)) {
            simulation.count(Situation.LOST_DROP);
        } else {
            simulation.brokers.forEach(broker -> simulation.network.deliver(() -> broker.drop(partition.key)));
        }
    }

    private GroupRequest anyReset() {
        if (world.chance(0.15)) {
            return new GroupRequest.Delete(Simulation.GROUP);
        } else if (world.chance(0.15)) {
            return new GroupRequest.DeleteShareOffsets(new DeleteShareGroupOffsetsRequestData()
                    .setGroupId(Simulation.GROUP)
                    .setTopics(List.of(new DeleteShareGroupOffsetsRequestTopic().setTopicName(Simulation.TOPIC))));
        }
        Partition partition = anyPartition();
        AlterShareGroupOffsetsRequestData request =
                new AlterShareGroupOffsetsRequestData().setGroupId(Simulation.GROUP);
        request.topics()
                .add(new AlterShareGroupOffsetsRequestTopic()
                        .setTopicName(Simulation.TOPIC)
                        .setPartitions(List.of(new AlterShareGroupOffsetsRequestPartition()
                                .setPartitionIndex(partition.key.partition())
                                .setStartOffset(Math.max(0, partition.log.end() + world.between(-60, 15))))));
        return new GroupRequest.AlterShareOffsets(request);
    }
}
