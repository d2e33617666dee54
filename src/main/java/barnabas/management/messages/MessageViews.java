package barnabas.management.messages;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The responses on the records of topics. Renaming a component renames a JSON field, and breaks clients. */
final class MessageViews {

    private MessageViews() {}

    /**
     * {@code ended} says why there are no more messages: "end" (of the partitions), "limit", or "bytes" or "time" (the
     * limits of one request). {@code scanned} is the number of records that were searched. {@code leaderless} lists
     * partitions that could not be read because they have no leader. {@code older} and {@code newer} are values for the
     * parameters of these names, with which the pages before and after this one are read. Each is null at its end.
     */
    record Messages(
            List<Message> messages,
            List<Reach> reached,
            List<Integer> leaderless,
            int scanned,
            String ended,
            @Nullable String older,
            @Nullable String newer) {
        static Messages of(
                MessagesQuery query,
                List<Message> messages,
                List<Reach> reached,
                List<Integer> leaderless,
                int scanned,
                String ended) {
            boolean hasOlder = reached.stream().anyMatch(reach -> reach.from() > reach.start());
            boolean hasNewer = reached.stream().anyMatch(reach -> reach.next() < reach.end());
            return new Messages(
                    messages,
                    reached,
                    leaderless,
                    scanned,
                    ended,
                    hasOlder ? cursor(query, reached, leaderless, Reach::from) : null,
                    hasNewer ? cursor(query, reached, leaderless, Reach::next) : null);
        }

        /** A partition without a leader keeps its place, so that a later page can go on there. */
        private static String cursor(
                MessagesQuery query, List<Reach> reached, List<Integer> leaderless, ToLongFunction<Reach> border) {
            SortedMap<Integer, Long> offsets = new TreeMap<>();
            reached.forEach(reach -> offsets.put(reach.partition(), border.applyAsLong(reach)));
            leaderless.forEach(partition -> offsets.put(partition, query.border(partition)));
            return Cursor.of(offsets).encode();
        }

        Messages with(List<Message> others) {
            return new Messages(others, reached, leaderless, scanned, ended, older, newer);
        }
    }

    /**
     * The part of a partition that was read. It begins at {@code from}, and {@code next} is the offset behind it.
     * {@code start} and {@code end} are those of the log.
     */
    record Reach(int partition, long start, long end, long from, long next) {}

    /**
     * {@code producerId} and {@code transaction} are null unless the record belongs to a transaction. That is
     * "committed", "aborted", "pending" (consumers with {@code read_committed} wait before the record) or "unknown".
     */
    record Message(
            int partition,
            long offset,
            long timestampMs,
            Data key,
            Data value,
            List<Header> headers,
            @Nullable Long producerId,
            @Nullable String transaction) {
        Message withOutcome(String outcome) {
            return new Message(partition, offset, timestampMs, key, value, headers, producerId, outcome);
        }
    }

    /**
     * The first bytes of a key, a value or a header: {@code text} if they are UTF-8, otherwise {@code base64}.
     * {@code size} is the full length, or -1 for null. {@code cut} says whether there is more. Only a key or
     * a value that names a schema has {@code decoded}.
     */
    record Data(
            int size,
            boolean cut,
            @Nullable String text,
            @Nullable String base64,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Decoded decoded) {
        Data(int size, boolean cut, @Nullable String text, @Nullable String base64) {
            this(size, cut, text, base64, null);
        }
    }

    /**
     * {@code schemaId} is the id or the GUID. {@code json} has the first characters of the decoded form, and {@code cut} says
     * whether there are more. If it is null, {@code failure} says why.
     */
    record Decoded(
            String schemaId,
            @Nullable String json,
            boolean cut,
            @Nullable String failure) {}

    record Header(String name, Data value) {}

    /**
     * One event in a stream of new messages. {@code passedOver} counts messages that were left out because too many
     * arrived.
     */
    record Tailed(List<Message> messages, long passedOver) {}

    record Produced(int partition, long offset) {}
}
