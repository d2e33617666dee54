package barnabas.queue;

import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** The requests to send records back, until their share partitions are open (rules Q31, Q42). */
final class Redeliveries {
    private record Request(long ticket, TopicIdPartition partition, RedeliveryRequest what, long deadlineMs) {}

    private final GroupContext context;
    private final SharePartitions partitions;
    private final List<Request> waiting = new ArrayList<>();

    Redeliveries(GroupContext context, SharePartitions partitions) {
        this.context = context;
        this.partitions = partitions;
    }

    void add(long ticket, TopicIdPartition partition, RedeliveryRequest what) {
        waiting.add(new Request(ticket, partition, what, context.nowMs() + Saves.CONFIRMATION_TIMEOUT_MS));
        partitions.markChanged(partition);
    }

    /** Carries out the requests for a partition that has changed. */
    void onPartitionChanged(TopicIdPartition partition) {
        waiting.removeIf(request -> request.partition().equals(partition) && tryRedeliver(request));
    }

    /** The share partition could not be opened. */
    void refuse(TopicIdPartition partition, Errors error) {
        waiting.removeIf(
                request -> request.partition().equals(partition) && answer(request, Redelivered.refused(error)));
    }

    void expire() {
        waiting.removeIf(request -> context.isDueElseSetTimer(request.deadlineMs())
                && answer(request, Redelivered.refused(Errors.NOT_LEADER_OR_FOLLOWER)));
    }

    private boolean tryRedeliver(Request request) {
        LogState log = partitions.syncWithLog(request.partition());
        if (!log.canServe()) {
            Errors error = log.error() == Errors.NONE ? Errors.NOT_LEADER_OR_FOLLOWER : log.error();
            return answer(request, Redelivered.refused(error));
        }
        OpenPartition open = partitions.findOrBeginOpening(request.partition(), log);
        if (open == null) {
            return false;
        }
        Redelivered result = open.redeliver(request.what(), log);
        open.saves().whenSaved(error -> answer(request, error == Errors.NONE ? result : Redelivered.refused(error)));
        return true;
    }

    /** Returns true, for the request is done with. */
    private boolean answer(Request request, Redelivered result) {
        return context.step().redeliveries().add(new QueueStep.Redelivery(request.ticket(), result));
    }
}
