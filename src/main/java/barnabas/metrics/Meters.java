package barnabas.metrics;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.protocol.ApiKeys;

/** The metrics that a broker counts: requests by API, records and bytes by topic, and connections. */
public final class Meters {
    /**
     * Limit of the topics that are counted separately, so that a client with random topic names cannot fill the memory.
     */
    public static final int TOPICS_MAX = 10_000;

    /** The name under which all further topics are counted. */
    public static final String OTHER_TOPICS = "__other__";

    private final RequestMeter[] requests = new RequestMeter[maxId() + 1];
    private final ConcurrentMap<String, TopicMeter> topics = new ConcurrentHashMap<>();
    private final TopicMeter otherTopics = new TopicMeter();
    private final AtomicInteger connections = new AtomicInteger();
    private final LongAdder connectionsRefused = new LongAdder();
    private final LongAdder scrubbedBytes = new LongAdder();
    private final LongAdder throttledMillis = new LongAdder();

    private final TransactionMeter transactions = new TransactionMeter(System::nanoTime);
    private final QueueMeter queues = new QueueMeter();

    public Meters() {
        for (ApiKeys api : ApiKeys.values()) {
            requests[api.id] = new RequestMeter();
        }
    }

    private static int maxId() {
        int max = 0;
        for (ApiKeys api : ApiKeys.values()) {
            max = Math.max(max, api.id);
        }
        return max;
    }

    public RequestMeter request(ApiKeys api) {
        return requests[api.id];
    }

    /** The counters of a topic. Call this only for existing topics, not for any name that a client sends. */
    public TopicMeter topic(String name) {
        TopicMeter known = topics.get(name);
        if (known != null) {
            return known;
        }
        return topics.size() >= TOPICS_MAX ? otherTopics : topics.computeIfAbsent(name, topic -> new TopicMeter());
    }

    /** Removes the counters of all other topics, because these were deleted. */
    public void retainTopics(Set<String> known) {
        topics.keySet().retainAll(known);
        queues.retainTopics(known);
    }

    /** The counters by topic name. Contains {@link #OTHER_TOPICS} if there were too many topics. */
    public Map<String, TopicMeter> topics() {
        Map<String, TopicMeter> all = new TreeMap<>(topics);
        if (otherTopics.produces() + otherTopics.fetches() > 0) {
            all.put(OTHER_TOPICS, otherTopics);
        }
        return all;
    }

    /**
     * Records written, bytes written and bytes read, for all existing topics together. The totals fall when a topic is
     * deleted.
     */
    public record Totals(long messagesIn, long bytesIn, long bytesOut) {}

    public Totals totals() {
        long messagesIn = otherTopics.messagesIn();
        long bytesIn = otherTopics.bytesIn();
        long bytesOut = otherTopics.bytesOut();
        for (TopicMeter topic : topics.values()) {
            messagesIn += topic.messagesIn();
            bytesIn += topic.bytesIn();
            bytesOut += topic.bytesOut();
        }
        return new Totals(messagesIn, bytesIn, bytesOut);
    }

    public TransactionMeter transactions() {
        return transactions;
    }

    public QueueMeter queues() {
        return queues;
    }

    public void connectionOpened() {
        connections.incrementAndGet();
    }

    public void connectionClosed() {
        connections.decrementAndGet();
    }

    public void connectionRefused() {
        connectionsRefused.increment();
    }

    /** A connection has handled no request for this time, because its client had exceeded a quota. */
    public void throttled(long millis) {
        throttledMillis.add(millis);
    }

    public long throttledMillis() {
        return throttledMillis.sum();
    }

    /** Counts the bytes that the scrubber reads. */
    public void scrubbed(long bytes) {
        scrubbedBytes.add(bytes);
    }

    public long scrubbedBytes() {
        return scrubbedBytes.sum();
    }

    /** The number of open connections. */
    public int connections() {
        return connections.get();
    }

    public long connectionsRefused() {
        return connectionsRefused.sum();
    }
}
