package barnabas.management.messages;

import java.util.ArrayList;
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

/** Collects the first messages from the start of the partitions, or from an offset. */
final class FirstMessages implements Gathering {
    private final MessagesQuery query;
    private final Map<Integer, Log> logs;
    private final String filter;
    private final Map<Integer, Long> next = new HashMap<>();
    /** The partitions whose end is not reached. */
    private final Set<Integer> unread = new TreeSet<>();

    private final List<MessageViews.Message> found = new ArrayList<>();
    private int scanned;
    private long scannedBytes;
    private long givenBytes;

    FirstMessages(MessagesQuery query, Map<Integer, Log> logs) {
        this.query = query;
        this.logs = new TreeMap<>(logs);
        this.filter = query.filter().toLowerCase(Locale.ROOT);
        logs.forEach((partition, log) -> {
            unread.add(partition);
            advanceTo(partition, log.clamp(query.from()));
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
        Log log = logs.get(record.partition());
        if (log != null && record.offset() < log.end()) { // otherwise it was written after the query began
            scanned++;
            scannedBytes += read.bytes();
            if (RecordViews.matches(record, filter)) {
                MessageViews.Message message = RecordViews.of(read, query.bytes());
                found.add(message);
                givenBytes += RecordViews.size(message, query.bytes());
            }
            advanceTo(record.partition(), record.offset() + 1);
        }
        return endReason().equals("time");
    }

    @Override
    public boolean advanceTo(int partition, long offset) {
        Log log = Objects.requireNonNull(logs.get(partition));
        next.put(partition, log.clamp(offset));
        if (offset >= log.end()) {
            unread.remove(partition);
        }
        return offset >= log.end();
    }

    private String endReason() {
        if (unread.isEmpty()) {
            return "end";
        } else if (found.size() >= query.limit()) {
            return "limit";
        }
        return scannedBytes >= SCANNED_BYTES_MAX || givenBytes >= RESPONSE_BYTES_MAX ? "bytes" : "time";
    }

    @Override
    public MessageViews.Messages result(List<Integer> leaderless) {
        List<MessageViews.Reach> reached = new ArrayList<>();
        logs.forEach((partition, log) -> reached.add(new MessageViews.Reach(
                partition, log.start(), log.end(), log.clamp(query.from()), next.getOrDefault(partition, log.end()))));
        return new MessageViews.Messages(
                found.stream().sorted(BY_TIME).toList(), reached, leaderless, scanned, endReason());
    }
}
