package barnabas.simulation.queue;

import barnabas.group.ShareHeartbeats;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;

/** A consumer. It fetches from all leaders while it believes that it is a member of the group. */
final class Member {
    private static final int JOINS = 0;
    private static final int LEAVES = -1;

    private final Simulation simulation;
    private final String id;
    private final List<Worker> workers = new ArrayList<>();
    private int epoch = JOINS;
    private boolean isStopped;

    Member(Simulation simulation) {
        this.simulation = simulation;
        this.id = "member" + simulation.nextNumber();
        simulation.brokers.forEach(broker -> workers.add(new Worker(simulation, broker, id)));
    }

    void heartbeat() {
        if (isStopped) {
            return;
        }
        boolean joins = epoch == JOINS;
        send(epoch, response -> {
            Errors error = Errors.forCode(response.errorCode());
            if (error == Errors.NONE) {
                epoch = response.memberEpoch();
                if (joins) {
                    // It had lost its partitions, and names them anew.
                    workers.forEach(Worker::reconnect);
                }
            } else if (error == Errors.UNKNOWN_MEMBER_ID
                    || error == Errors.FENCED_MEMBER_EPOCH
                    || error == Errors.GROUP_ID_NOT_FOUND) {
                epoch = JOINS;
            }
            simulation.world.after(epoch == JOINS ? 50 : 500, this::heartbeat);
        });
    }

    void act() {
        if (epoch != JOINS) {
            workers.forEach(Worker::act);
        }
    }

    void loseConnection() {
        workers.get(simulation.world.index(workers.size())).reconnect();
    }

    void stop(boolean cleanly) {
        isStopped = true;
        workers.forEach(worker -> worker.stop(cleanly));
        if (cleanly) {
            send(LEAVES, response -> {});
        }
    }

    private void send(int withEpoch, Consumer<ConsumerGroupHeartbeatResponseData> reply) {
        simulation.coordinator.call(
                ShareHeartbeats.request(new ShareGroupHeartbeatRequestData()
                        .setGroupId(Simulation.GROUP)
                        .setMemberId(id)
                        .setMemberEpoch(withEpoch)
                        .setSubscribedTopicNames(List.of(Simulation.TOPIC))),
                response -> reply.accept((ConsumerGroupHeartbeatResponseData) response));
    }
}
