package barnabas.simulation.transaction;

import barnabas.group.GroupRequest;
import barnabas.simulation.World;
import java.util.List;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.protocol.Errors;

/** Clients that use the groups without transactions: they read and commit offsets, and some join and disappear. */
final class Consumers {
    private final World world;
    private final Network network;
    private final History history;
    private final Partition offsets;
    private final Connections<GroupRequest> groups;
    private boolean isStopped;

    Consumers(Simulation simulation) {
        this.world = simulation.world;
        this.network = simulation.network;
        this.history = simulation.history;
        this.offsets = simulation.offsets;
        this.groups = new Connections<>(world, network, simulation.groups, simulation.numbers, "consumers");
    }

    void stop() {
        isStopped = true;
    }

    void act() {
        if (isStopped) {
            return;
        }
        String group = "group-" + world.index(2);
        switch (world.index(10)) {
            case 0 -> {
                if (network.isFaulty()) {
                    join(group);
                }
            }
            case 1, 2, 3 ->
                groups.ask(
                        3,
                        new GroupRequest.CommitOffsets(Client.commit(group, history.nextValue(null))),
                        response -> {});
            default -> fetch(group);
        }
        world.after(world.between(20, 200), this::act);
    }

    private void join(String group) {
        JoinGroupRequestProtocolCollection protocols = new JoinGroupRequestProtocolCollection(
                List.of(new JoinGroupRequestProtocol().setName("range").setMetadata(new byte[0]))
                        .iterator());
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId(group)
                .setSessionTimeoutMs(6000)
                .setRebalanceTimeoutMs(1000)
                .setProtocolType("consumer")
                .setProtocols(protocols);
        groups.ask(3, new GroupRequest.Join(join), response -> {});
    }

    private void fetch(String group) {
        OffsetFetchRequestGroup request = new OffsetFetchRequestGroup()
                .setGroupId(group)
                .setTopics(
                        List.of(new OffsetFetchRequestTopics().setName("inputs").setPartitionIndexes(List.of(0))));
        groups.ask(8, new GroupRequest.FetchOffsets(request, world.chance(0.5)), response -> {
            OffsetFetchResponsePartitions partition = ((OffsetFetchResponseGroup) response)
                    .topics()
                    .get(0)
                    .partitions()
                    .get(0);
            if (partition.errorCode() == Errors.NONE.code() && partition.committedOffset() >= 0) {
                history.fetched((int) partition.committedOffset(), offsets.log.committed());
            }
        });
    }
}
