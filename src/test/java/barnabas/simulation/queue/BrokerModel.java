package barnabas.simulation.queue;

import static barnabas.simulation.queue.Invariants.require;
import static java.util.Objects.requireNonNull;

import barnabas.model.OpenedShare;
import barnabas.model.TopicIdPartition;
import barnabas.queue.DeadCause;
import barnabas.queue.DeadRecord;
import barnabas.queue.QueueStep;
import barnabas.queue.Redelivered;
import barnabas.queue.RedeliveryRequest;
import barnabas.queue.SharePartitionRef;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Follows the share partitions of one broker, and judges each of its steps. */
final class BrokerModel {
    private record SendingBack(TopicIdPartition key, RedeliveryRequest request, long beganMs) {}

    final RequestModel requests;

    private final Simulation simulation;
    private final Broker broker;

    /** The share partitions that have sent the last OPEN, unless they were dropped since. */
    private final Map<TopicIdPartition, SharePartitionRef> newest = new LinkedHashMap<>();

    private final Map<SharePartitionRef, ShareModel> models = new HashMap<>();
    private final Map<Long, SendingBack> sendingBack = new HashMap<>();
    private final Map<TopicIdPartition, ShareModel> lastSaved = new HashMap<>();

    BrokerModel(Simulation simulation, Broker broker) {
        this.simulation = simulation;
        this.broker = broker;
        this.requests = new RequestModel(simulation, broker, this);
    }

    /** These may include some whose epoch has ended, which the leader notices at its next look. */
    List<ShareModel> all() {
        return newest.values().stream()
                .map(models::get)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Null unless the share partition is open in the broker's present epoch. */
    @Nullable ShareModel current(TopicIdPartition key) {
        ShareModel model = models.get(newest.get(key));
        return model != null && model.partition.isLedBy(broker, model.share) ? model : null;
    }

    ShareModel of(SharePartitionRef share) {
        return requireNonNull(models.get(share), "a share partition works before it is open");
    }

    boolean isIdle() {
        return requests.isIdle() && sendingBack.isEmpty();
    }

    void opened(SharePartitionRef share, OpenedShare answer) {
        if (answer.state() != null) {
            Snapshot snapshot = simulation.store.opened(answer.state());
            ShareModel model = new ShareModel(simulation, broker, share, snapshot);
            models.put(share, model);
            expectReturns(model);
            simulation.countIf(!model.partition.stateAt(broker).canServe(), Situation.OPEN_WITHOUT_A_LEASE);
            simulation.countIf(snapshot.records().delays().mark() != null, Situation.OPEN_WITH_A_MARK);
            simulation.countIf(
                    snapshot.entries().stream().anyMatch(entry -> entry.state == Entry.State.DEAD),
                    Situation.OPEN_WITH_DEAD_RECORDS);
        }
    }

    void saved(SharePartitionRef share, Errors result) {
        lastSaved.put(share.topicIdPartition(), of(share));
        if (result == Errors.FENCED_STATE_EPOCH) {
            simulation.count(Situation.FENCED_SAVE);
            newest.remove(share.topicIdPartition(), share);
        }
    }

    void drop(TopicIdPartition key) {
        newest.remove(key);
    }

    void sendBack(long ticket, TopicIdPartition key, RedeliveryRequest request) {
        sendingBack.put(ticket, new SendingBack(key, request, broker.now().ms()));
        all().forEach(this::expectReturns);
    }

    private void expectReturns(ShareModel model) {
        sendingBack.values().stream()
                .filter(each -> each.key().equals(model.share.topicIdPartition()))
                .forEach(each -> model.expect(each.request()));
    }

    void judge(QueueStep step) {
        step.opens().forEach(open -> newest.put(open.partition().topicIdPartition(), open.partition()));
        step.dropped().forEach(this::dropped);
        step.reads().forEach(requests::locked);
        for (QueueStep.Save save : step.saves()) {
            ShareModel model = of(save.partition());
            simulation.store.sent(SaveCheck.judge(simulation, model, save.state()));
            model.mayReturn.clear();
            model.mayDiscard = false;
            expectReturns(model);
        }
        step.letters().forEach(letters -> letters.records().forEach(of(letters.partition())::checkLetter));
        step.responses().forEach(requests::answered);
        step.redeliveries().forEach(this::sentBack);
        step.notices()
                .forEach(notice ->
                        simulation.count(Situation.valueOf(notice.kind().name())));
    }

    private void dropped(QueueStep.Dropped dropped) {
        require(broker.settings().deadLetterTopic() == null, "QI2: records are dropped that need letters", dropped);
        simulation.count(Situation.DROPPED_RECORDS);
        dropped.records().forEach(of(dropped.partition())::checkLetter);
        dropped.records().forEach(of(dropped.partition())::finishDead);
        for (DeadRecord record : dropped.records()) {
            of(dropped.partition()).at(record.offset()).isFailed =
                    broker.settings().keepsFailed() && record.cause() == DeadCause.OUT_OF_ATTEMPTS;
        }
    }

    private void sentBack(QueueStep.Redelivery answer) {
        SendingBack request = requireNonNull(sendingBack.remove(answer.ticket()), "a request has two responses");
        Redelivered result = answer.result();
        if (!(request.request() instanceof RedeliveryRequest.Offsets(List<Long> offsets))) {
            return;
        }
        for (long offset : offsets.subList(0, result.sent() + result.gone())) {
            ShareModel model = requireNonNull(lastSaved.get(request.key()));
            Entry entry = model.at(offset);
            require(
                    model.partition.log.isGone(offset) || entry.isUnfinished() || entry.endedMs >= request.beganMs(),
                    "Q31: a record counts as sent back, but has not returned",
                    entry,
                    model);
        }
    }
}
