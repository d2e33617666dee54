package barnabas.simulation.queue;

import static barnabas.simulation.queue.Invariants.require;
import static java.util.Objects.requireNonNull;

import barnabas.model.LastDeliveryHint;
import barnabas.model.TopicIdPartition;
import barnabas.queue.Acknowledgement;
import barnabas.queue.LogState;
import barnabas.queue.Read;
import barnabas.queue.ShareRequest;
import barnabas.queue.ShareResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;

/** Follows the sessions and requests of one broker, and says what their responses must be. */
final class RequestModel {
    /** Rule Q17, and the longest read. */
    private static final long CONFIRMATION_MS_MAX = 5000 + 10;

    private static final class Session {
        final long connection;
        final Set<TopicIdPartition> partitions = new LinkedHashSet<>();
        int epoch = 1;
        long lastDelivery = -1;

        Session(long connection) {
            this.connection = connection;
        }
    }

    /** Acknowledgements that have changed these entries. */
    private record Applied(ShareModel model, long change, List<Entry> entries) {}

    private static final class Call {
        final ShareRequest request;
        final long beganMs;
        final Map<TopicIdPartition, Errors> refused = new HashMap<>();
        final Map<TopicIdPartition, Applied> applied = new HashMap<>();
        final Map<TopicIdPartition, ShareModel> locked = new HashMap<>();
        Errors error = Errors.NONE;
        boolean isHurried;
        boolean isGivenUp;

        Call(ShareRequest request, long beganMs) {
            this.request = request;
            this.beganMs = beganMs;
        }

        long deadlineMs() {
            ShareRequest.Fetch fetch = request.fetch();
            return beganMs + (fetch == null ? 0 : fetch.maxWaitMs());
        }

        /** Whether only records or its time end it. */
        boolean waitsForRecords() {
            return request.fetch() != null
                    && request.epoch() != ShareRequest.CLOSES
                    && error == Errors.NONE
                    && request.acknowledgements().isEmpty()
                    && locked.isEmpty()
                    && !isHurried
                    && !isGivenUp;
        }
    }

    private final Simulation simulation;
    private final Broker broker;
    private final BrokerModel shares;
    private final Map<String, Session> sessions = new TreeMap<>();
    private final Map<Long, Call> calls = new TreeMap<>();

    RequestModel(Simulation simulation, Broker broker, BrokerModel shares) {
        this.simulation = simulation;
        this.broker = broker;
        this.shares = shares;
    }

    int sessions() {
        return sessions.size();
    }

    boolean isIdle() {
        return calls.isEmpty();
    }

    private boolean holdsLock(String member, Predicate<ShareModel.Lock> which) {
        return simulation.partitions.stream()
                .map(partition -> shares.current(partition.key))
                .filter(Objects::nonNull)
                .flatMap(model -> model.locks.values().stream())
                .anyMatch(lock -> lock.member().equals(member) && which.test(lock));
    }

    /** Whether rule Q39 may keep a fetch from records. */
    private boolean mayBeHeldBack(Call call) {
        String member = call.request.member();
        LastDeliveryHint hint = requireNonNull(call.request.fetch()).hint();
        boolean isBusy = hint == LastDeliveryHint.DECLINE
                || shares.all().stream()
                        .anyMatch(
                                model -> !model.lockedWith(lock -> lock.member().equals(member))
                                        .isEmpty());
        return hint == LastDeliveryHint.REQUEST
                || (isBusy && shares.all().stream().anyMatch(ShareModel::hasLastDelivery));
    }

    /** The oldest fetch that waits for records of a partition, and may have any of them. */
    OptionalLong waitingFor(TopicIdPartition key) {
        return calls.entrySet().stream()
                .filter(call -> call.getValue().waitsForRecords()
                        && !mayBeHeldBack(call.getValue())
                        && sessionOf(call.getValue()).partitions.contains(key))
                .mapToLong(Map.Entry::getKey)
                .findFirst();
    }

    private Session sessionOf(Call call) {
        return requireNonNull(sessions.get(call.request.member()));
    }

    void checkDeadlines(long nowMs) {
        calls.forEach((ticket, call) -> {
            long dueMs = call.applied.isEmpty() ? call.deadlineMs() : call.beganMs + CONFIRMATION_MS_MAX;
            require(
                    !call.locked.isEmpty() || nowMs <= dueMs,
                    "QI8: a request has no response in time",
                    call.request,
                    broker);
        });
    }

    // What clients do

    void handle(long ticket, ShareRequest request) {
        Call call = new Call(request, broker.now().ms());
        call.error = advanceSession(request);
        if (call.error == Errors.NONE) {
            if (request.epoch() <= ShareRequest.OPENS) {
                giveUpAll(request.member());
            }
            calls.values().stream()
                    .filter(earlier -> earlier.request.member().equals(request.member()))
                    .forEach(earlier -> earlier.isHurried = true);
            request.acknowledgements().forEach((key, batches) -> acknowledge(call, key, batches));
            if (request.epoch() == ShareRequest.CLOSES) {
                close(request.member());
            }
        }
        calls.put(ticket, call);
    }

    private Errors advanceSession(ShareRequest request) {
        Session session = sessions.get(request.member());
        if (request.epoch() == ShareRequest.OPENS) {
            if (session == null && sessions.size() >= simulation.sessionsMax()) {
                simulation.count(Situation.SESSION_LIMIT);
                return Errors.SHARE_SESSION_LIMIT_REACHED;
            }
            simulation.countIf(session != null, Situation.REPLACED_SESSION);
            session = new Session(request.connection());
            sessions.put(request.member(), session);
        } else if (session == null) {
            return Errors.SHARE_SESSION_NOT_FOUND;
        } else if (request.epoch() == session.epoch) {
            session.epoch++;
        } else if (request.epoch() != ShareRequest.CLOSES) {
            return Errors.INVALID_SHARE_SESSION_EPOCH;
        }
        ShareRequest.Fetch fetch = request.fetch();
        if (fetch != null) {
            session.partitions.addAll(fetch.added());
            fetch.forgotten().forEach(session.partitions::remove);
        }
        return Errors.NONE;
    }

    private void acknowledge(Call call, TopicIdPartition key, List<Acknowledgement.Batch> batches) {
        Map<Long, Acknowledgement.Type> types = new TreeMap<>();
        for (Acknowledgement.Batch batch : batches) {
            for (long offset = batch.first(); offset <= batch.last(); offset++) {
                int index = batch.types().size() == 1 ? 0 : (int) (offset - batch.first());
                types.put(offset, Worker.TYPES.get(batch.types().get(index)));
            }
        }
        ShareModel model = shares.current(key);
        boolean needsSave = types.values().stream().anyMatch(type -> type != Acknowledgement.Type.RENEW);
        if (model != null) {
            model.skipFinished(types.keySet(), broker.startOffset(key));
        }
        List<Entry> changed = model == null ? null : model.acknowledge(call.request.member(), types);
        if (model == null || changed == null) {
            Errors ofLog = simulation.partition(key).stateAt(broker).error();
            call.refused.put(key, ofLog == Errors.NONE ? Errors.INVALID_RECORD_STATE : ofLog);
            simulation.count(Situation.REFUSED_ACKNOWLEDGEMENT);
        } else if (needsSave) {
            call.applied.put(key, new Applied(model, model.change, changed));
        }
    }

    void stopWaiting(long ticket) {
        Call call = calls.get(ticket);
        if (call != null) {
            call.isHurried = true;
        }
    }

    void cancel(long ticket, String member) {
        Session session = sessions.get(member);
        if (calls.containsKey(ticket) || (session != null && session.lastDelivery == ticket)) {
            giveUp(ticket);
        }
    }

    void disconnected(long connection) {
        for (String member : List.copyOf(sessions.keySet())) {
            if (requireNonNull(sessions.get(member)).connection == connection) {
                giveUpAll(member);
                close(member);
            }
        }
    }

    private void giveUpAll(String member) {
        calls.forEach((ticket, call) -> {
            if (call.request.member().equals(member)) {
                giveUp(ticket);
            }
        });
    }

    private void giveUp(long ticket) {
        Call call = calls.get(ticket);
        if (call != null) {
            call.isGivenUp = true;
        }
        shares.all()
                .forEach(model ->
                        model.lockedWith(lock -> lock.ticket() == ticket).forEach(model::unlock));
    }

    private void close(String member) {
        sessions.remove(member);
        for (ShareModel model : shares.all()) {
            for (Entry entry : model.lockedWith(lock -> lock.member().equals(member))) {
                simulation.count(Situation.LOCK_OF_A_CLOSED_SESSION);
                model.failAttempt(entry);
            }
        }
    }

    // What the leader does

    void locked(Read read) {
        Call call = requireNonNull(calls.get(read.ticket()), "a request locks after its response");
        require(call.locked.isEmpty() && !call.isGivenUp, "Q13: a request locks after its end", call.request);
        sessionOf(call).lastDelivery = read.ticket();
        boolean hadLocks = holdsLock(call.request.member(), any -> true);
        require(
                !holdsLock(call.request.member(), ShareModel.Lock::isLastDelivery),
                "QI9: a member gets records beside a last delivery",
                read);
        long records = 0;
        boolean hasLastDelivery = false;
        for (Read.Part part : read.parts()) {
            TopicIdPartition key = part.partition().topicIdPartition();
            ShareModel model = shares.of(part.partition());
            LogState log = model.partition.stateAt(broker);
            require(log.canServe() && model.equals(shares.current(key)), "QI3: a leader locks without a lease", model);
            require(call.locked.put(key, model) == null, "Q14: a response has a partition twice", model);
            List<Long> offsets = DataLog.offsets(part.ranges());
            for (long offset : offsets) {
                model.lock(offset, call.request.member(), read.ticket());
                hasLastDelivery |=
                        model.at(offset).attempts + 1 == broker.settings().deliveryLimit();
            }
            long sharers = sessions.values().stream()
                    .filter(session -> session.partitions.contains(key))
                    .count();
            require(
                    offsets.size() <= Math.max(1, broker.settings().locksMax() / Math.max(1, sharers)),
                    "Q13: a fetch gets more than its fair part",
                    offsets,
                    model);
            records += offsets.size();
        }
        ShareRequest.Fetch fetch = requireNonNull(call.request.fetch());
        require(fetch.wholeBatches() || records <= fetch.maxRecords(), "Q13: a fetch exceeds its record limit", read);
        require(
                !hasLastDelivery || (records == 1 && !hadLocks && fetch.hint() != LastDeliveryHint.DECLINE),
                "QI9: a last delivery goes to a member with other records",
                read);
        simulation.countIf(hasLastDelivery, Situation.LAST_DELIVERY);
    }

    void answered(ShareResponse response) {
        Call call = requireNonNull(calls.remove(response.ticket()), "a request has two responses");
        require(response.outcome().error() == call.error, "Q2: a request has the wrong outcome", call.error, response);
        // An error shortens the wait, even if it is over by then.
        boolean hadError = !response.partitions().isEmpty();
        boolean isDrained = response.hint() == LastDeliveryHint.DRAIN;
        simulation.countIf(isDrained, Situation.DRAINED_SESSION);
        require(
                !call.waitsForRecords() || hadError || isDrained || broker.now().ms() >= call.deadlineMs(),
                "QI8: an empty fetch ends early",
                response);
        if (call.error == Errors.NONE) {
            call.request.acknowledgements().keySet().forEach(key -> checkAcknowledged(call, key, response));
        }
        simulation.partitions.forEach(partition -> checkDelivered(call, partition.key, response));
    }

    private void checkAcknowledged(Call call, TopicIdPartition key, ShareResponse response) {
        Errors error = requireNonNull(response.partitions().get(key), "an acknowledgement has no outcome")
                .acknowledged()
                .error();
        Applied applied = call.applied.get(key);
        if (applied == null) {
            require(
                    error == call.refused.getOrDefault(key, Errors.NONE),
                    "Q16: an acknowledgement has the wrong outcome",
                    call.request,
                    response);
        } else if (error == Errors.NONE) {
            require(
                    applied.change() <= applied.model().committedChange,
                    "Q17: a confirmation comes before the commit",
                    applied);
            applied.entries().forEach(applied.model().confirmed::add);
            simulation.count(Situation.CONFIRMATION);
            simulation.countIf(!applied.model().equals(shares.current(key)), Situation.CONFIRMATION_BY_A_FORMER_LEADER);
        } else {
            require(
                    error == Errors.NOT_LEADER_OR_FOLLOWER,
                    "Q17: a valid acknowledgement is refused",
                    applied,
                    response);
            simulation.count(Situation.UNCONFIRMED_ACKNOWLEDGEMENT);
        }
    }

    private void checkDelivered(Call call, TopicIdPartition key, ShareResponse response) {
        ShareResponse.Partition result = response.partitions().get(key);
        List<String> named = new ArrayList<>();
        for (ShareResponse.Delivered range : result == null ? List.<ShareResponse.Delivered>of() : result.delivered()) {
            for (long offset = range.first(); offset <= range.last(); offset++) {
                named.add(offset + "x" + range.deliveryCount());
                simulation.count(Situation.DELIVERY);
            }
        }
        ShareModel model = call.locked.get(key);
        List<String> locked = model == null
                ? List.of()
                : model.lockedWith(lock -> lock.ticket() == response.ticket()).stream()
                        .map(entry -> entry.offset + "x" + (entry.attempts + 1))
                        .toList();
        boolean mayBeDropped = named.isEmpty() && (model == null || !model.equals(shares.current(key)));
        require(
                mayBeDropped || named.equals(locked),
                "Q14, QI4: a response names other offsets or counts than it contains",
                named,
                locked,
                broker);
    }
}
