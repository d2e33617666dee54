package barnabas.management.messages;

import barnabas.management.messages.MessageViews.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Collects the oldest messages from the start of the partitions, from an offset or from a time on. A partition is read
 * until its records are later than all that the response has room for.
 */
final class FirstMessages implements Gathering {
    /**
     * A record's place in the order of all partitions.
     *
     * @param timeMs the highest timestamp of the partition so far. So no record comes before one with a lower offset,
     *     and the response has no gap in any partition
     */
    private record Place(long timeMs, int partition, long offset) {
        static final Comparator<Place> IN_ORDER = Comparator.comparingLong(Place::timeMs)
                .thenComparingInt(Place::partition)
                .thenComparingLong(Place::offset);
    }

    private final MessagesQuery query;
    private final Map<Integer, Log> logs;
    private final String filter;
    private final Map<Integer, Long> next = new HashMap<>();
    private final Map<Integer, Long> highestTimeMs = new HashMap<>();
    /** The partitions that may have further messages for the response. */
    private final Set<Integer> unread = new TreeSet<>();

    private final TreeMap<Place, Message> found = new TreeMap<>(Place.IN_ORDER);
    private int scanned;
    private long scannedBytes;
    private long givenBytes;

    FirstMessages(MessagesQuery query, Map<Integer, Log> logs) {
        this.query = query;
        this.logs = new TreeMap<>(logs);
        this.filter = query.filter().toLowerCase(Locale.ROOT);
        logs.forEach((partition, log) -> {
            unread.add(partition);
            advanceTo(partition, query.first(partition, log));
        });
    }

    @Override
    public Map<Integer, Long> nextRound() {
        Map<Integer, Long> round = new LinkedHashMap<>();
        unread.forEach(partition -> round.put(partition, next.get(partition)));
        return round;
    }

    @Override
    public boolean add(ReadRecord read) {
        ConsumerRecord<byte[], byte[]> record = read.record();
        int partition = record.partition();
        // A record behind the end was written after the query began.
        if (unread.contains(partition) && record.offset() < log(partition).end()) {
            add(
                    read,
                    new Place(
                            highestTimeMs.merge(partition, record.timestamp(), Math::max), partition, record.offset()));
        }
        return endReason().equals("time");
    }

    private void add(ReadRecord read, Place place) {
        if (isFull() && Place.IN_ORDER.compare(place, found.lastKey()) > 0) {
            stopAt(place);
            return;
        }
        scanned++;
        scannedBytes += read.bytes();
        advanceTo(place.partition(), place.offset() + 1);
        if (RecordViews.matches(read, filter)) {
            if (isFull()) {
                Map.Entry<Place, Message> latest = found.pollLastEntry();
                givenBytes -= RecordViews.size(latest.getValue(), query.bytes());
                stopAt(latest.getKey());
            }
            Message message = RecordViews.of(read, query.bytes());
            found.put(place, message);
            givenBytes += RecordViews.size(message, query.bytes());
            if (isFull()) {
                unread.remove(found.lastKey().partition()); // its further records are later still
            }
        }
    }

    private boolean isFull() {
        return found.size() >= query.limit();
    }

    private void stopAt(Place place) {
        unread.remove(place.partition());
        next.put(place.partition(), place.offset());
    }

    @Override
    public boolean advanceTo(int partition, long offset) {
        if (unread.contains(partition)) {
            next.put(partition, log(partition).clamp(offset));
            if (offset >= log(partition).end()) {
                unread.remove(partition);
            }
        }
        return !unread.contains(partition);
    }

    private Log log(int partition) {
        return Objects.requireNonNull(logs.get(partition));
    }

    private String endReason() {
        if (unread.isEmpty()) {
            return next.entrySet().stream()
                            .allMatch(at -> at.getValue() == log(at.getKey()).end())
                    ? "end"
                    : "limit";
        }
        return scannedBytes >= SCANNED_BYTES_MAX || givenBytes >= RESPONSE_BYTES_MAX ? "bytes" : "time";
    }

    @Override
    public MessageViews.Messages result(List<Integer> leaderless) {
        List<MessageViews.Reach> reached = new ArrayList<>();
        logs.forEach((partition, log) -> reached.add(new MessageViews.Reach(
                partition,
                log.start(),
                log.end(),
                query.first(partition, log),
                next.getOrDefault(partition, log.end()))));
        return MessageViews.Messages.of(query, List.copyOf(found.values()), reached, leaderless, scanned, endReason());
    }
}
