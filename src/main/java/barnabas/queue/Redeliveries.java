package barnabas.queue;

import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** The requests to send dead letters back, until their share partitions are open (rule Q31). */
final class Redeliveries {
    private record Request(long ticket, TopicIdPartition key, List<Long> offsets, long deadlineMs) {}

    private final GroupContext group;
    private final SharePartitions partitions;
    private final List<Request> waiting = new ArrayList<>();

    Redeliveries(GroupContext group, SharePartitions partitions) {
        this.group = group;
        this.partitions = partitions;
    }

    void add(long ticket, TopicIdPartition key, List<Long> offsets) {
        waiting.add(new Request(ticket, key, offsets, group.ms() + Saves.CONFIRMATION_TIMEOUT_MS));
        partitions.markChanged(key);
    }

    /** Carries out the requests for a partition that has changed. */
    void offer(TopicIdPartition key) {
        waiting.removeIf(request -> request.key().equals(key) && carryOut(request));
    }

    /** The share partition could not be opened. */
    void refuse(TopicIdPartition key, Errors error) {
        waiting.removeIf(request -> request.key().equals(key) && answer(request, Redelivered.refused(error)));
    }

    void expire() {
        waiting.removeIf(request -> group.hasCome(request.deadlineMs())
                && answer(request, Redelivered.refused(Errors.NOT_LEADER_OR_FOLLOWER)));
    }

    private boolean carryOut(Request request) {
        LogState log = partitions.look(request.key());
        if (!log.ready()) {
            Errors error = log.error() == Errors.NONE ? Errors.NOT_LEADER_OR_FOLLOWER : log.error();
            return answer(request, Redelivered.refused(error));
        }
        OpenPartition open = partitions.use(request.key(), log).open();
        if (open == null) {
            return false;
        }
        Redelivered result = open.redeliver(request.offsets(), log);
        open.saves.await(error -> answer(request, error == Errors.NONE ? result : Redelivered.refused(error)));
        return true;
    }

    /** Returns true, for the request is done with. */
    private boolean answer(Request request, Redelivered result) {
        return group.step.redeliveries().add(new QueueStep.Redelivery(request.ticket(), result));
    }
}
