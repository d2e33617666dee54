package barnabas.client.consume;

import akka.actor.Cancellable;
import barnabas.client.net.Brokers;
import barnabas.client.net.Brokers.Lane;
import barnabas.client.net.Call;
import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Loop;
import barnabas.client.net.Metadata;
import barnabas.client.net.RequestFailure;
import barnabas.records.BatchHeader;
import barnabas.records.CorruptBatchException;
import barnabas.records.RecordBatches;
import barnabas.records.RecordCursor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidMetadataException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the records of its partitions, as far as their buffers have room. A fetch may wait on the broker for new
 * records. Partitions that get room in the meantime are fetched over a second connection, on which no fetch waits. A
 * backlog is fetched over both.
 */
public final class Fetcher {
    /** Uses the fetched chunks. Called in the loop. */
    public interface Listener {
        /** {@link #take} returns a chunk of this partition. */
        void onFetched(TopicPartition partition);

        /** The offset where reading begins is known; see {@link #position}. */
        void onLocated(TopicPartition partition);

        /** The partition cannot be read any further. */
        void onFailed(TopicPartition partition, Failure failure);

        /** Comes for each response without an error, also an empty one, and after {@link #onFetched}. */
        default void onResponse(TopicPartition partition, Response response) {}

        /** The partition is fetched again after an error. */
        default void onDelayed(TopicPartition partition, String reason) {}

        /** The only topic of this name that may be read. Null to read whichever topic has the name now. */
        default @Nullable Uuid requiredTopicId(TopicPartition partition) {
            return null;
        }

        /**
         * Whether each fetch of a partition that is behind may wait. Apache Kafka 3.7 gives up a read from its tiered storage
         * when the fetch's time is over.
         */
        default boolean waitsForBacklog() {
            return false;
        }

        /** A further limit for the next response. With 0, nothing is fetched until {@link #planSoon}. */
        default int responseBytesMax() {
            return Integer.MAX_VALUE;
        }
    }

    /**
     * What a broker has returned for one partition.
     *
     * @param batches those of the chunk, unread. The last one can be incomplete
     * @param sentMs when the request was sent, by {@link Loop#nowMs}
     * @param session is the same as that of an earlier response only if the same process of a broker has sent both
     */
    public record Response(ByteBuffer batches, long logStart, long highWatermark, long sentMs, long session) {}

    /** The first version of Fetch that names topics by their ids (KIP-516). */
    public static final int TOPIC_IDS_SINCE = 13;

    /** On the connection where fetches never wait, a partition without new records pauses for this long. */
    private static final long QUICK_PAUSE_MS = 10;
    /** How long a topic may be missing. Another broker may have created it a moment ago. */
    private static final long UNKNOWN_TOPIC_MS = 2000;

    private record ChannelKey(int nodeId, Lane lane) {}

    private final Loop loop;
    private final Brokers brokers;
    private final ConsumeOptions options;
    private final Duration tick;
    private final long retryMs;
    private final boolean waitsForTopics;
    private final Listener listener;
    private final Positions positions;
    private final Map<TopicPartition, PartitionFetch> fetches = new LinkedHashMap<>();
    private final Map<TopicPartition, Long> unknownSinceMs = new HashMap<>();
    private final Set<ChannelKey> fetching = new HashSet<>();
    private boolean planDue;
    private boolean closed;
    private @Nullable Cancellable timer;

    /**
     * @param tick how often the leaders of partitions that have none are looked for
     * @param retryBackoff how long a partition pauses after a retriable error
     * @param waitsForTopics whether a partition that does not exist is waited for; otherwise it fails
     */
    public Fetcher(
            Loop loop,
            Brokers brokers,
            ConsumeOptions options,
            Duration tick,
            Duration retryBackoff,
            boolean waitsForTopics,
            Listener listener) {
        this.loop = loop;
        this.brokers = brokers;
        this.options = options;
        this.tick = tick;
        this.retryMs = retryBackoff.toMillis();
        this.waitsForTopics = waitsForTopics;
        this.listener = listener;
        Locator locator = new Locator(brokers, options.readCommitted(), options.requestTimeoutMs());
        this.positions = new Positions(loop, locator, options, new PositionListener());
        timer = loop.after(tick, this::onTick);
    }

    /** Begins to read these partitions, in addition to the others. */
    public void assign(Map<TopicPartition, Start> starts) {
        Set<String> topics = new HashSet<>();
        starts.forEach((partition, start) -> {
            fetches.put(partition, new PartitionFetch(partition, start));
            topics.add(partition.topic());
        });
        brokers.addTopics(topics);
        onMetadata();
        starts.forEach((partition, start) -> {
            if (start instanceof Start.AtOffset) {
                listener.onLocated(partition);
            }
        });
    }

    /** Stops reading these partitions. Fetched chunks that were not taken are dropped. */
    public void unassign(Set<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            PartitionFetch gone = fetches.remove(partition);
            if (gone != null) {
                gone.abandon();
            }
        }
    }

    /**
     * The next fetched chunk of a partition, or null if there is none. The chunk takes up room in the buffer until
     * {@link #release}.
     */
    public @Nullable Chunk take(TopicPartition partition) {
        PartitionFetch fetch = fetches.get(partition);
        return fetch == null ? null : fetch.take();
    }

    /** The offset after everything fetched from a partition; -1 while the starting offset is not known. */
    public long position(TopicPartition partition) {
        PartitionFetch fetch = fetches.get(partition);
        return fetch == null || fetch.phase() == PartitionFetch.Phase.LOCATING ? -1 : fetch.offset();
    }

    public void release(Chunk chunk) {
        PartitionFetch fetch = fetches.get(chunk.partition());
        if (fetch != null) {
            fetch.release(chunk.bytes());
            planSoon();
        }
    }

    /** Must be called whenever there is newer metadata. */
    public void onMetadata() {
        for (PartitionFetch fetch : fetches.values()) {
            Metadata.Leader leader = brokers.metadata().leader(fetch.partition());
            if (leader.isKnown()) {
                unknownSinceMs.remove(fetch.partition());
                fetch.onLeaderEpoch(leader.epoch());
            }
        }
        planSoon();
    }

    public void close() {
        closed = true;
        fetches.values().forEach(PartitionFetch::abandon);
        if (timer != null) {
            timer.cancel();
        }
    }

    /** Plans once for all events that arrive together. */
    public void planSoon() {
        if (!planDue) {
            planDue = true;
            loop.execute(this::plan);
        }
    }

    private void plan() {
        planDue = false;
        if (closed) {
            return;
        }
        positions.sendRequests(List.copyOf(fetches.values()));
        if (listener.responseBytesMax() == 0) {
            return;
        }
        int buffer = options.partitionBufferBytes(fetches.size());
        long now = loop.nowMs();
        Map<Integer, List<PartitionFetch>> ready = new HashMap<>();
        long wakeMs = Long.MAX_VALUE;
        for (PartitionFetch fetch : fetches.values()) {
            int leader = brokers.metadata().leader(fetch.partition()).nodeId();
            int broker = fetch.brokerToFetchFrom(leader);
            // The pause must not keep a partition from the next fetch that waits, or it would be polled for ever.
            if (fetch.quickPauseEndMs() > now && fetching.contains(new ChannelKey(broker, Lane.DATA))) {
                wakeMs = Math.min(wakeMs, fetch.quickPauseEndMs());
            } else if (leader >= 0 && fetch.bytesToRequest(buffer, now) > 0) {
                ready.computeIfAbsent(broker, any -> new ArrayList<>()).add(fetch);
            } else if (fetch.notBeforeMs() > now) {
                wakeMs = Math.min(wakeMs, fetch.notBeforeMs());
            }
        }
        ready.forEach((node, some) -> fetch(node, some, buffer, now));
        if (wakeMs != Long.MAX_VALUE) {
            loop.after(Duration.ofMillis(wakeMs - now), this::planSoon);
        }
    }

    private void fetch(int node, List<PartitionFetch> ready, int buffer, long now) {
        ChannelKey longPoll = new ChannelKey(node, Lane.DATA);
        ChannelKey immediate = new ChannelKey(node, Lane.QUICK);
        boolean bothFree = !fetching.contains(longPoll) && !fetching.contains(immediate);
        if (bothFree && ready.size() > 1 && ready.stream().allMatch(PartitionFetch::isBehind)) {
            // The broker reads for one half while the other half's response is on its way.
            send(longPoll, options.maxWaitMs(), ready.subList(0, ready.size() / 2), buffer, now);
            send(immediate, quickWaitMs(ready), ready.subList(ready.size() / 2, ready.size()), buffer, now);
        } else if (!fetching.contains(longPoll)) {
            send(longPoll, options.maxWaitMs(), ready, buffer, now);
        } else if (!fetching.contains(immediate)) {
            send(immediate, quickWaitMs(ready), ready, buffer, now);
        }
    }

    /** A broker that has the records on its disk responds at once all the same. */
    private int quickWaitMs(List<PartitionFetch> ready) {
        return listener.waitsForBacklog() && ready.stream().anyMatch(PartitionFetch::isBehind)
                ? options.maxWaitMs()
                : 0;
    }

    private void send(ChannelKey key, int maxWaitMs, List<PartitionFetch> ready, int buffer, long now) {
        FetchCall call = new FetchCall(now);
        for (PartitionFetch fetch : ready) {
            int bytes = Math.min(options.partitionBytesMax(), fetch.bytesToRequest(buffer, now));
            call.add(fetch, brokers.metadata(), listener.requiredTopicId(fetch.partition()), bytes);
        }
        int maxBytes = Math.min(options.maxBytes(), listener.responseBytesMax());
        fetching.add(key);
        brokers.send(
                key.nodeId(),
                key.lane(),
                Call.of(
                        ApiKeys.FETCH,
                        call.versionMax(),
                        version -> call.request(options, maxWaitMs, maxBytes),
                        maxWaitMs + options.requestTimeoutMs(),
                        new Call.Reply() {
                            @Override
                            public void on(ApiMessage response, short version) {
                                fetching.remove(key);
                                onAnswer(key, call, (FetchResponseData) response, version);
                                planSoon();
                            }

                            @Override
                            public void onFailure(RequestFailure failure) {
                                fetching.remove(key);
                                call.parts().values().forEach(part -> Fetcher.this.onFailure(part, failure));
                                planSoon();
                            }
                        }));
    }

    private void onFailure(FetchCall.Part part, RequestFailure failure) {
        if (part.fetch().acceptResponse(part.ticket())) {
            part.fetch().preferReplica(-1);
            if (failure.isFatal()) {
                fail(part.fetch(), String.valueOf(failure.getMessage()), null);
            } else {
                listener.onDelayed(part.fetch().partition(), String.valueOf(failure.getMessage()));
            }
        }
    }

    private void onAnswer(ChannelKey key, FetchCall call, FetchResponseData response, short version) {
        call.forEachResult(response, (part, result) -> {
            if (!part.fetch().acceptResponse(part.ticket())) {
                return; // the leader or the offset has changed since
            }
            if (version < TOPIC_IDS_SINCE
                    && listener.requiredTopicId(part.fetch().partition()) != null) {
                fail(part.fetch(), "the broker does not fetch by topic id, as Apache Kafka does since 3.1", null);
            } else if (response.errorCode() != Errors.NONE.code()) {
                part.fetch().pauseUntil(loop.nowMs() + retryMs);
            } else if (result == null && response.throttleTimeMs() > 0) {
                // Apache Kafka leaves out all partitions while a quota holds the client back.
                part.fetch().pauseUntil(loop.nowMs() + retryMs);
                listener.onDelayed(part.fetch().partition(), "a quota holds back the client's fetches");
            } else if (result == null) {
                onError(part, Errors.UNKNOWN_TOPIC_OR_PARTITION, response, null);
            } else if (result.errorCode() != Errors.NONE.code()) {
                onError(part, Errors.forCode(result.errorCode()), response, result);
            } else {
                onRecords(key, part, result);
            }
        });
    }

    private void onRecords(ChannelKey key, FetchCall.Part part, PartitionData result) {
        PartitionFetch fetch = part.fetch();
        if (result.preferredReadReplica() >= 0 && !fetch.readsFromReplica()) {
            fetch.preferReplica(result.preferredReadReplica());
            return;
        }
        ByteBuffer bytes = RecordBatches.buffer(result.records());
        BatchHeader[] last = new BatchHeader[1];
        try {
            if (BatchHeader.hasOlderFormat(bytes)) {
                throw new CorruptBatchException("its format is older than v2, which came with Apache Kafka 0.11");
            }
            RecordBatches.forEachHeader(bytes, (header, position) -> last[0] = header);
        } catch (CorruptBatchException corrupt) {
            fail(fetch, "the fetched data is not a valid batch: " + corrupt.getMessage(), corrupt);
            return;
        }
        if (last[0] != null) {
            addChunk(part, result, bytes.duplicate(), last[0]);
        } else if (listener.waitsForBacklog() && part.offset() < result.highWatermark()) {
            fetch.markBehind();
        } else if (key.lane() == Lane.QUICK) {
            fetch.pauseQuickFetchesUntil(loop.nowMs() + QUICK_PAUSE_MS);
        }
        listener.onResponse(
                fetch.partition(),
                new Response(
                        bytes, result.logStartOffset(), result.highWatermark(), part.sentMs(), session(key.nodeId())));
    }

    private long session(int node) {
        return ((long) node << Integer.SIZE) + brokers.closings(node, Lane.DATA) + brokers.closings(node, Lane.QUICK);
    }

    private void addChunk(FetchCall.Part part, PartitionData result, ByteBuffer bytes, BatchHeader last) {
        PartitionFetch fetch = part.fetch();
        List<RecordCursor.Aborted> aborted = options.readCommitted() && result.abortedTransactions() != null
                ? result.abortedTransactions().stream()
                        .map(each -> new RecordCursor.Aborted(each.producerId(), each.firstOffset()))
                        .toList()
                : List.of();
        RecordCursor records = new RecordCursor(bytes, part.offset(), aborted, options.checkCrcs());
        Chunk chunk =
                new Chunk(fetch.partition(), records, bytes.remaining(), result.highWatermark(), last.maxTimestamp());
        fetch.onFetched(chunk, Math.max(part.offset(), last.nextOffset()), last.leaderEpoch());
        // A full response contains only the first partitions of the request. So a partition that got records is
        // requested last.
        if (fetches.remove(fetch.partition(), fetch)) {
            fetches.put(fetch.partition(), fetch);
        }
        listener.onFetched(fetch.partition());
    }

    private void onError(
            FetchCall.Part part, Errors error, FetchResponseData response, @Nullable PartitionData result) {
        PartitionFetch fetch = part.fetch();
        if (error == Errors.OFFSET_OUT_OF_RANGE) {
            if (fetch.readsFromReplica()) {
                fetch.preferReplica(-1);
            } else {
                onOutOfRange(fetch);
            }
            return;
        }
        boolean hasNewLeader = result != null
                && brokers.metadata()
                        .updateLeader(
                                fetch.partition(),
                                new Metadata.Leader(
                                        result.currentLeader().leaderId(),
                                        result.currentLeader().leaderEpoch()),
                                FetchCall.node(response, result.currentLeader().leaderId()));
        if (hasNewLeader) {
            onMetadata(); // KIP-951: the new leader can be asked at once
        } else {
            fetch.preferReplica(-1);
            retryLater(fetch, error, "cannot be fetched");
        }
    }

    private void onOutOfRange(PartitionFetch fetch) {
        long offset = fetch.offset();
        if (options.reset() == ConsumeOptions.Reset.NONE) {
            String message = "offset=" + offset + " partition=" + fetch.partition() + " is out of range";
            Throwable cause = new OffsetOutOfRangeException(message, Map.of(fetch.partition(), offset));
            fail(fetch, message, cause);
        } else {
            fetch.locate(new Start.ByPolicy());
        }
    }

    /** Pauses the partition, or fails it if a retry is of no use. */
    private void retryLater(PartitionFetch fetch, Errors error, String what) {
        boolean unknown = error == Errors.UNKNOWN_TOPIC_OR_PARTITION;
        if (!(error.exception() instanceof RetriableException)) {
            String message = "partition=" + fetch.partition() + " " + what + ": error=" + error;
            fail(fetch, message, error.exception(message));
            return;
        }
        long now = loop.nowMs();
        fetch.pauseUntil(now + retryMs);
        if (unknown && !waitsForTopics) {
            long since = unknownSinceMs.computeIfAbsent(fetch.partition(), any -> now);
            if (now - since > UNKNOWN_TOPIC_MS) {
                String message = "partition=" + fetch.partition() + " does not exist";
                fail(fetch, message, error.exception(message));
                return;
            }
        }
        listener.onDelayed(fetch.partition(), "partition=" + fetch.partition() + " " + what + ": error=" + error);
        if (error.exception() instanceof InvalidMetadataException) {
            brokers.refreshSoon();
        }
    }

    private void fail(PartitionFetch fetch, String message, @Nullable Throwable cause) {
        fetches.remove(fetch.partition());
        listener.onFailed(
                fetch.partition(), new Failure(Remedy.GIVE_UP, message, fetch.partition(), fetch.offset(), cause));
    }

    /** Receives the starting offsets. */
    private final class PositionListener implements Positions.Owner {
        @Override
        public @Nullable PartitionFetch fetch(TopicPartition partition) {
            return fetches.get(partition);
        }

        @Override
        public void onLocated(PartitionFetch fetch) {
            listener.onLocated(fetch.partition());
        }

        @Override
        public void onError(PartitionFetch fetch, Errors error, String what) {
            retryLater(fetch, error, what);
        }

        @Override
        public void onLeaderless(PartitionFetch fetch) {
            retryLater(fetch, leaderlessError(fetch.partition()), "has no leader");
        }

        @Override
        public void onLost(PartitionFetch fetch, String message, Throwable cause) {
            fail(fetch, message, cause);
        }

        @Override
        public void onSettled() {
            planSoon();
        }
    }

    private Errors leaderlessError(TopicPartition partition) {
        Errors error = brokers.metadata().error(partition.topic());
        if (error != Errors.NONE) {
            return error;
        }
        int partitions = brokers.metadata().partitionCount(partition.topic());
        return partitions > 0 && partitions <= partition.partition()
                ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                : Errors.LEADER_NOT_AVAILABLE;
    }

    private void onTick() {
        for (PartitionFetch fetch : List.copyOf(fetches.values())) {
            if (!brokers.metadata().leader(fetch.partition()).isKnown()) {
                retryLater(fetch, leaderlessError(fetch.partition()), "has no leader");
            }
        }
        if (!closed) {
            timer = loop.after(tick, this::onTick);
        }
    }
}
