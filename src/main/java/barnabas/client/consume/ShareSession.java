package barnabas.client.consume;

import barnabas.client.net.Brokers;
import barnabas.client.net.Brokers.Lane;
import barnabas.client.net.Call;
import barnabas.client.net.Channel;
import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Loop;
import barnabas.client.net.Metadata;
import barnabas.client.net.RequestFailure;
import barnabas.model.LastDeliveryHint;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's share session with one broker (rule Q2). It lasts as long as its connection, and so do its locks. One
 * fetch, one request with acknowledgements and one with renewals can be in progress, and none waits for another to be
 * sent (rule Q35).
 */
final class ShareSession {
    /** Called in the loop. */
    interface Owner {
        void onRecords(List<RecordLock> locks, int bytes);

        /** The broker cannot serve the partition now. The metadata may already name its next leader. */
        void onUnavailable(int node, TopicIdPartition partition);

        /** A response has arrived, or the session has ended. */
        void onProgress();

        void onFailed(Failure failure);
    }

    /** What the sessions of one member share. */
    record Member(Loop loop, Brokers brokers, ShareCalls calls, ConsumeOptions options, Owner owner) {}

    private static final Logger LOG = LoggerFactory.getLogger("barnabas.client");
    private static final int CLOSING_EPOCH = -1;
    private static final int WAIT_MIN_MS = 5;
    private static final long OVERDUE_MS = 3000;

    final HeldLocks locks;
    private final int node;
    private final Loop loop;
    private final Brokers brokers;
    private final ShareCalls calls;
    private final ConsumeOptions options;
    private final Owner owner;
    private Set<TopicIdPartition> partitions = Set.of();
    private @Nullable Channel channel;
    private int epoch;
    private boolean fetching;
    private boolean acknowledging;
    private boolean renewing;
    private boolean closing;
    private boolean ended;
    private boolean foundNothing = true;
    private LastDeliveryHint sentHint = LastDeliveryHint.NONE;
    private LastDeliveryHint receivedHint = LastDeliveryHint.NONE;
    private long fetchDueMs;
    private boolean fillsBuffer;
    private int requestedRecords;
    private boolean hasResponded;
    private long deliveredAtMs;

    ShareSession(int node, Member member, Duration maxProcessingTime) {
        this.node = node;
        this.loop = member.loop();
        this.brokers = member.brokers();
        this.calls = member.calls();
        this.options = member.options();
        this.owner = member.owner();
        this.locks = new HeldLocks(maxProcessingTime);
    }

    boolean hasEnded() {
        return ended;
    }

    /** Ends the session if its connection has closed while no request was in progress. */
    void checkConnection() {
        if (channel != null && brokers.channel(node, Lane.DATA) != channel) {
            end("the connection to broker=" + node + " has closed");
        }
    }

    boolean isFetching() {
        return fetching;
    }

    boolean isFetchingOne() {
        return fetching && !fillsBuffer;
    }

    /** How many records the fetch that is under way may bring. */
    int requestedRecords() {
        return fetching ? requestedRecords : 0;
    }

    boolean isFetchOverdue() {
        return fetching && loop.nowMs() > fetchDueMs + OVERDUE_MS;
    }

    boolean hasResponded() {
        return hasResponded;
    }

    /** Whether the newest response to a fetch, if any, had no records. */
    boolean foundNothing() {
        return foundNothing;
    }

    /** Whether the broker has a last delivery for this member, now or once it has no locks (rule Q39). */
    boolean offersLastDelivery(boolean memberHasLocks) {
        return receivedHint == LastDeliveryHint.DRAIN || (receivedHint == LastDeliveryHint.WAITING && !memberHasLocks);
    }

    boolean awaitsLastDelivery() {
        return sentHint == LastDeliveryHint.REQUEST && fetching;
    }

    boolean holdsLastDelivery() {
        return sentHint == LastDeliveryHint.REQUEST && !locks.isEmpty();
    }

    void fetchOne(Set<TopicIdPartition> wanted, int waitMsMax, LastDeliveryHint hint) {
        fillsBuffer = false;
        fetch(wanted, 1, options.bufferBytes(), Math.min(waitMsMax, waitMs()), hint);
    }

    /** Fetches if at least half of this broker's part of the buffer is free. */
    void fillBuffer(Set<TopicIdPartition> wanted, int bufferRecords, long bufferBytes) {
        int room = bufferRecords - locks.buffered();
        long roomBytes = bufferBytes - locks.bufferedBytes();
        boolean full = locks.buffered() > 0 && (foundNothing || 2 * room < bufferRecords || roomBytes <= 0);
        if (room > 0 && !full && !fetching) {
            fillsBuffer = true;
            fetch(wanted, room, roomBytes, waitMs(), LastDeliveryHint.DECLINE);
        }
    }

    private void fetch(Set<TopicIdPartition> wanted, int records, long bytes, int waitMs, LastDeliveryHint hint) {
        if (fetching || closing || ended) {
            return;
        }
        ApiMessage request = calls.fetch(nextEpoch(), partitions, wanted, records)
                .setMaxWaitMs(waitMs)
                .setMaxBytes((int) Math.max(1, Math.min(options.maxBytes(), bytes)));
        partitions = wanted;
        fetching = true;
        requestedRecords = records;
        fetchDueMs = loop.nowMs() + waitMs;
        sentHint = hint;
        send(hint.addTo(request), (response, version) -> onFetched((ShareFetchResponseData) response, version));
    }

    /**
     * Apache Kafka reads no further request of a connection while a fetch waits. So a member with locks waits only for
     * a part of the time that it has had them, which delays confirmations and renewals by that part at most.
     */
    private int waitMs() {
        if (locks.isEmpty()) {
            return options.maxWaitMs();
        }
        long heldMs = Math.min(loop.nowMs() - deliveredAtMs, locks.lockMs());
        return (int) Math.min(options.maxWaitMs(), Math.max(WAIT_MIN_MS, heldMs / 8));
    }

    private void onFetched(ShareFetchResponseData response, short version) {
        fetching = false;
        if (version < ShareCalls.VERSION) {
            String message = "broker=" + node + " cannot renew locks: a share source needs Apache Kafka 4.2 or later";
            owner.onFailed(Failure.of(Remedy.GIVE_UP, message, new UnsupportedVersionException(message)));
        } else if (isAccepted(response.errorCode(), response.errorMessage())) {
            locks.onLockDuration(response.acquisitionLockTimeoutMs());
            receivedHint = LastDeliveryHint.in(response);
            hasResponded = true;
            foundNothing = true;
            Map<Uuid, String> names = new HashMap<>();
            partitions.forEach(partition -> names.put(partition.topicId(), partition.topic()));
            response.responses().forEach(topic -> {
                String name = names.get(topic.topicId());
                if (name != null) {
                    topic.partitions()
                            .forEach(data -> onFetched(
                                    new TopicIdPartition(topic.topicId(), data.partitionIndex(), name),
                                    data,
                                    response));
                }
            });
        }
    }

    private void onFetched(TopicIdPartition partition, PartitionData data, ShareFetchResponseData response) {
        Errors error = Errors.forCode(data.errorCode());
        if (error != Errors.NONE && isTemporary(error)) {
            var leader = new Metadata.Leader(
                    data.currentLeader().leaderId(), data.currentLeader().leaderEpoch());
            var address = response.nodeEndpoints().find(leader.nodeId());
            if (address != null) {
                Node next = new Node(address.nodeId(), address.host(), address.port(), address.rack());
                brokers.metadata().updateLeader(partition.topicPartition(), leader, next);
            }
            owner.onUnavailable(node, partition);
        } else if (error != Errors.NONE) {
            String message = "partition=" + partition.topicPartition() + " cannot be read: "
                    + describe(error, data.errorMessage());
            owner.onFailed(
                    new Failure(Remedy.GIVE_UP, message, partition.topicPartition(), -1, error.exception(message)));
        } else if (!data.acquiredRecords().isEmpty()) {
            foundNothing = false;
            deliveredAtMs = loop.nowMs();
            ByteBuffer batches = RecordBatches.buffer(data.records());
            int bytes = batches.remaining();
            owner.onRecords(
                    LockedRecords.read(
                            locks, partition, data.acquiredRecords(), batches, options.checkCrcs(), deliveredAtMs),
                    bytes);
        }
    }

    /** Sends the acknowledgements and renewals that wait. Those that come meanwhile share the next request. */
    void flush() {
        if (!acknowledging && !closing) {
            var taken = locks.takeAcknowledgements();
            acknowledging = !taken.isEmpty();
            if (acknowledging) {
                acknowledge(taken, false);
            }
        }
        if (!renewing && !closing) {
            var taken = locks.takeRenewals();
            renewing = !taken.isEmpty();
            if (renewing) {
                acknowledge(taken, true);
            }
        }
    }

    private void acknowledge(Map<TopicIdPartition, List<RecordLock>> taken, boolean renew) {
        send(calls.acknowledge(nextEpoch(), taken, renew), (message, version) -> {
            var response = (ShareAcknowledgeResponseData) message;
            if (renew) {
                renewing = false;
            } else {
                acknowledging = false;
            }
            if (isAccepted(response.errorCode(), response.errorMessage())) {
                locks.onLockDuration(response.acquisitionLockTimeoutMs());
                taken.forEach((partition, together) -> onAnswered(partition, together, response, renew));
            }
        });
    }

    private void onAnswered(
            TopicIdPartition partition,
            List<RecordLock> together,
            ShareAcknowledgeResponseData response,
            boolean renew) {
        var topic = response.responses().find(partition.topicId());
        var result = Stream.ofNullable(topic)
                .flatMap(found -> found.partitions().stream())
                .filter(each -> each.partitionIndex() == partition.partition())
                .findFirst();
        Errors error = result.map(found -> Errors.forCode(found.errorCode())).orElse(Errors.UNKNOWN_SERVER_ERROR);
        String detail =
                describe(error, result.map(found -> found.errorMessage()).orElse(null));
        if (renew) {
            locks.onRenewed(together, error, detail, loop.nowMs());
        } else {
            locks.onAcknowledged(together, error, detail);
        }
        if (error != Errors.NONE && isTemporary(error)) {
            owner.onUnavailable(node, partition);
        }
    }

    /** After an error of the whole request, the member cannot know the session's epoch. */
    private boolean isAccepted(short errorCode, @Nullable String errorMessage) {
        Errors error = Errors.forCode(errorCode);
        if (error == Errors.NONE) {
            return true;
        }
        String message = "broker=" + node + " has refused the share session of group=" + calls.groupId() + ": "
                + describe(error, errorMessage);
        end(message);
        if (channel != null) {
            channel.close(message); // ends the locks at the broker, and the next session waits for a back-off
        }
        if (isTemporary(error)) {
            LOG.warn("{}", message);
        } else {
            owner.onFailed(Failure.of(Remedy.GIVE_UP, message, error.exception(message)));
        }
        return false;
    }

    private static boolean isTemporary(Errors error) {
        return error == Errors.UNKNOWN_SERVER_ERROR
                || (error != Errors.CORRUPT_MESSAGE && error.exception() instanceof RetriableException);
    }

    private static String describe(Errors error, @Nullable String detail) {
        return "error=" + error + (detail == null ? "" : " " + detail);
    }

    /** Closes a session that the member needs no longer, so that it does not count for fair parts (rule Q13). */
    void closeIfIdle() {
        if (!fetching && locks.isEmpty() && !locks.isAcknowledging()) {
            close();
        }
    }

    /** The broker releases the member's records. The session ends when it has responded. */
    void close() {
        if (epoch == 0) {
            end("the source has ended");
        } else if (!closing && !ended) {
            closing = true;
            send(calls.acknowledge(CLOSING_EPOCH, Map.of(), false), (response, version) -> end("the source has ended"));
        }
    }

    private int nextEpoch() {
        int current = epoch;
        epoch = current == Integer.MAX_VALUE ? 1 : current + 1;
        return current;
    }

    private void send(ApiMessage request, BiConsumer<ApiMessage, Short> then) {
        Call.Reply reply = new Call.Reply() {
            @Override
            public void on(ApiMessage response, short version) {
                if (!ended) {
                    then.accept(response, version);
                    owner.onProgress();
                }
            }

            @Override
            public void onFailure(RequestFailure failure) {
                String message = String.valueOf(failure.getMessage());
                end(message);
                if (failure.isFatal()) {
                    owner.onFailed(Failure.of(Remedy.GIVE_UP, message, new UnsupportedVersionException(message)));
                }
            }
        };
        // A request may wait behind a fetch.
        long timeoutMs = options.requestTimeoutMs() + options.maxWaitMs();
        Call call = Call.of(ApiKeys.forId(request.apiKey()), ShareCalls.VERSION, version -> request, timeoutMs, reply);
        if (channel == null) {
            brokers.send(node, Lane.DATA, call);
            channel = brokers.channel(node, Lane.DATA);
        } else {
            channel.send(call);
        }
    }

    void end(String reason) {
        if (!ended) {
            ended = true;
            locks.loseAll(reason);
            owner.onProgress();
        }
    }
}
