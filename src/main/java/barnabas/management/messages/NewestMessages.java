package barnabas.management.messages;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Collects the newest messages of a topic, however unevenly they are spread. A log can only be read forwards, so each
 * round reads a stretch before the last one, in the partitions that can still have one of the newest. Within a
 * partition, a higher offset is newer. Among partitions, the timestamps decide.
 */
final class NewestMessages implements Gathering {
    private static final int GROWTH = 8;

    private static final Comparator<MessageViews.Message> BY_TIME = Comparator.comparingLong(
                    MessageViews.Message::timestampMs)
            .thenComparingInt(MessageViews.Message::partition)
            .thenComparingLong(MessageViews.Message::offset);

    /** What is known of one partition. Everything from {@code searchedFrom} to {@code end} was searched. */
    private static final class Search {
        final Log log;
        final long end;
        /** The matches, the newest first. */
        final List<MessageViews.Message> matches = new ArrayList<>();
        /** Those of the stretch under way, in the same order. They only count when all of it is read. */
        final Deque<MessageViews.Message> partial = new ArrayDeque<>();

        long searchedFrom;
        long stretchFrom;
        long stretchLength;
        boolean dropped;
        /** The timestamp of the record with the lowest offset that was read. */
        long oldestMs = Long.MAX_VALUE;

        long oldestOffset = Long.MAX_VALUE;

        Search(Log log, long end) {
            this.log = log;
            this.end = end;
            this.searchedFrom = end;
            this.stretchFrom = end;
        }
    }

    /** The next match of a partition that a response could take. */
    private record Head(Search search, int index) {
        MessageViews.Message message() {
            return search.matches.get(index);
        }
    }

    private final MessagesQuery query;
    private final String filter;
    private final Map<Integer, Search> searches = new TreeMap<>();
    private int scanned;
    private long scannedBytes;
    private boolean complete;

    NewestMessages(MessagesQuery query, Map<Integer, Log> logs) {
        this.query = query;
        this.filter = query.filter().toLowerCase(Locale.ROOT);
        logs.forEach((partition, log) -> searches.put(partition, new Search(log, query.end(partition, log))));
    }

    @Override
    public Map<Integer, Long> nextRound() {
        List<MessageViews.Message> newest = newest();
        long newerThanMs = isFull(newest) ? newest.getLast().timestampMs() : Long.MIN_VALUE;
        Set<MessageViews.Message> taken = Collections.newSetFromMap(new IdentityHashMap<>());
        taken.addAll(newest);
        Map<Integer, Search> open = new TreeMap<>(searches);
        open.values()
                .removeIf(search -> search.searchedFrom <= search.log.start()
                        || search.oldestMs < newerThanMs
                        || search.matches.size() >= query.limit()
                        || !taken.containsAll(search.matches));
        complete = open.isEmpty();
        Map<Integer, Long> round = new LinkedHashMap<>();
        if (scannedBytes < SCANNED_BYTES_MAX) {
            open.forEach((partition, search) -> round.put(partition, planNextRange(search, open.size())));
        }
        return round;
    }

    /** A stretch that the limit of bytes cuts short is in vain, so it has half of what is left at most. */
    private long planNextRange(Search search, int partitions) {
        long recordBytes = Math.max(1, scannedBytes / Math.max(1, scanned));
        long affordable = (SCANNED_BYTES_MAX - scannedBytes) / 2 / recordBytes / partitions;
        long wanted = search.stretchLength * GROWTH;
        boolean isDense = filter.isEmpty() && search.oldestOffset < search.searchedFrom + search.stretchLength / 2;
        search.stretchLength = Math.max(
                1, Math.min(affordable, isDense ? Math.min(wanted, query.limit() - search.matches.size()) : wanted));
        search.stretchFrom = Math.max(search.log.start(), search.searchedFrom - search.stretchLength);
        return search.stretchFrom;
    }

    @Override
    public boolean add(ReadRecord read) {
        ConsumerRecord<byte[], byte[]> record = read.record();
        Search search = Objects.requireNonNull(searches.get(record.partition()));
        if (record.offset() >= search.searchedFrom) {
            return true;
        }
        scanned++;
        scannedBytes += read.bytes();
        if (record.offset() < search.oldestOffset) {
            search.oldestOffset = record.offset();
            search.oldestMs = record.timestamp();
        }
        if (RecordViews.matches(read, filter)) {
            search.partial.addFirst(RecordViews.of(read, query.bytes()));
            if (search.partial.size() > query.limit()) {
                search.partial.removeLast();
                search.dropped = true;
            }
        }
        advanceTo(record.partition(), record.offset() + 1);
        return scannedBytes < SCANNED_BYTES_MAX;
    }

    @Override
    public boolean advanceTo(int partition, long offset) {
        Search search = Objects.requireNonNull(searches.get(partition));
        if (offset >= search.searchedFrom && search.stretchFrom < search.searchedFrom) {
            search.searchedFrom = search.dropped ? search.partial.getLast().offset() : search.stretchFrom;
            search.stretchFrom = search.searchedFrom;
            search.matches.addAll(search.partial);
            search.partial.clear();
            search.dropped = false;
        }
        return search.stretchFrom == search.searchedFrom;
    }

    /** The newest of the matches so far, the newest first. */
    private List<MessageViews.Message> newest() {
        PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::message, BY_TIME.reversed()));
        searches.values().stream()
                .filter(search -> !search.matches.isEmpty())
                .forEach(search -> heads.add(new Head(search, 0)));
        List<MessageViews.Message> newest = new ArrayList<>();
        long bytes = 0;
        while (!heads.isEmpty() && newest.size() < query.limit() && bytes < RESPONSE_BYTES_MAX) {
            Head head = heads.remove();
            newest.add(head.message());
            bytes += RecordViews.size(head.message(), query.bytes());
            if (head.index() + 1 < head.search().matches.size()) {
                heads.add(new Head(head.search(), head.index() + 1));
            }
        }
        return newest;
    }

    private boolean isFull(List<MessageViews.Message> newest) {
        return newest.size() == query.limit()
                || newest.stream()
                                .mapToLong(message -> RecordViews.size(message, query.bytes()))
                                .sum()
                        >= RESPONSE_BYTES_MAX;
    }

    /** In each partition, the response has all matches from {@code from} on, so that the next one can end there. */
    @Override
    public MessageViews.Messages result(List<Integer> leaderless) {
        List<MessageViews.Message> newest = newest();
        Map<Integer, Long> taken =
                newest.stream().collect(Collectors.groupingBy(MessageViews.Message::partition, Collectors.counting()));
        List<MessageViews.Reach> reached = new ArrayList<>();
        searches.forEach((partition, search) -> {
            int count = taken.getOrDefault(partition, 0L).intValue();
            long from =
                    count < search.matches.size() ? search.matches.get(count).offset() + 1 : search.searchedFrom;
            reached.add(new MessageViews.Reach(partition, search.log.start(), search.log.end(), from, search.end));
        });
        String ended = endReason(newest, reached);
        Collections.reverse(newest);
        return MessageViews.Messages.of(query, newest, reached, leaderless, scanned, ended);
    }

    private String endReason(List<MessageViews.Message> newest, List<MessageViews.Reach> reached) {
        if (reached.stream().allMatch(reach -> reach.from() == reach.start())) {
            return "end";
        } else if (complete) {
            return newest.size() == query.limit() ? "limit" : "bytes";
        }
        return scannedBytes >= SCANNED_BYTES_MAX ? "bytes" : "time";
    }
}
