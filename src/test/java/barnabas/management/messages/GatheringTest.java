package barnabas.management.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.management.http.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GatheringTest {
    /** A log that begins at offset 0. Null stands for an offset without a record, such as that of a marker. */
    private final Map<Integer, List<ReadRecord>> logs = new TreeMap<>();

    private long nowMs = 1_769_860_800_000L;

    private LongSupplier timestamps = () -> nowMs++;

    private void write(int partition, int count, String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        List<ReadRecord> log = logs.computeIfAbsent(partition, first -> new ArrayList<>());
        for (int i = 0; i < count; i++) {
            log.add(new ReadRecord(
                    new ConsumerRecord<>(
                            "orders",
                            partition,
                            log.size(),
                            timestamps.getAsLong(),
                            TimestampType.CREATE_TIME,
                            -1,
                            bytes.length,
                            null,
                            bytes,
                            new RecordHeaders(),
                            Optional.empty()),
                    null));
        }
    }

    /** Reads as {@link MessageReader} does. */
    private MessageViews.Messages read(String parameters) {
        Map<String, String> asked = new HashMap<>();
        Stream.of(parameters.split("&", -1)).forEach(each -> asked.put(each.split("=", 2)[0], each.split("=", 2)[1]));
        Map<Integer, Gathering.Log> ends = new HashMap<>();
        MessagesQuery query = MessagesQuery.parse(asked);
        logs.forEach((partition, log) ->
                ends.put(partition, new Gathering.Log(0, log.size(), firstAt(log, query.timeMs()))));
        Gathering gathering = Gathering.of(query, ends);
        for (Map<Integer, Long> round = gathering.nextRound(); !round.isEmpty(); round = gathering.nextRound()) {
            for (Map.Entry<Integer, Long> from : round.entrySet()) {
                long offset = from.getValue();
                do {
                    ReadRecord record = logs.get(from.getKey()).get((int) offset++);
                    if (record != null && !gathering.add(record)) {
                        return gathering.result(List.of());
                    }
                } while (!gathering.advanceTo(from.getKey(), offset));
            }
        }
        return gathering.result(List.of());
    }

    private static Long firstAt(List<ReadRecord> log, Long timeMs) {
        return log.stream()
                .filter(read -> timeMs != null && read.record().timestamp() >= timeMs)
                .map(read -> read.record().offset())
                .findFirst()
                .orElse(null);
    }

    private static List<String> values(MessageViews.Messages found) {
        return found.messages().stream().map(message -> message.value().text()).toList();
    }

    private void oneBusyPartitionOfSixty() {
        IntStream.range(0, 60).forEach(partition -> write(partition, 1, "old"));
        write(7, 1, "needle");
        write(7, 3_000, "new");
    }

    @Test
    void theNewestMessagesMayAllBeInOnePartition() {
        oneBusyPartitionOfSixty();
        MessageViews.Messages found = read("limit=30");
        assertThat(values(found)).hasSize(30).containsOnly("new");
        assertThat(found.ended()).isEqualTo("limit");
        assertThat(found.scanned()).isLessThan(100);
    }

    @Test
    void aSearchFindsTheOldestRecordOfABusyPartition() {
        oneBusyPartitionOfSixty();
        MessageViews.Messages found = read("filter=NEEDLE");
        assertThat(values(found)).containsExactly("needle");
        assertThat(found.ended()).isEqualTo("end");
        assertThat(found.scanned()).isEqualTo(3_061);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void theNewestAreThoseThatWereWrittenLast(int seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 2_000; i++) {
            write(random.nextInt(1 + random.nextInt(20)), 1, "v" + i);
        }
        assertThat(values(read("limit=100")))
                .isEqualTo(IntStream.range(1_900, 2_000).mapToObj(i -> "v" + i).toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void fromATimeOnTheOldestOfAllPartitionsComeFirst(int seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 2_000; i++) {
            write(random.nextInt(1 + random.nextInt(20)), 1, "v" + i);
        }
        MessageViews.Messages found = read("time=1769860800700&limit=100");

        assertThat(values(found))
                .isEqualTo(IntStream.range(700, 800).mapToObj(i -> "v" + i).toList());
        assertThat(found.ended()).isEqualTo("limit");
        assertThat(found.reached().stream()
                        .mapToLong(reach -> reach.next() - reach.from())
                        .sum())
                .isEqualTo(100);
        assertThat(read("time=1769860801990").messages()).hasSize(10);
        assertThat(read("time=1769860802000").ended()).isEqualTo("end");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-01-31 12:00",
                "2026-01-31 12:00:00.000",
                "2026-01-31T12:00:00Z",
                "2026-01-31T13:00+01:00",
                "1769860800",
                "1769860800000"
            })
    void aTimeMayBeWrittenInSeveralWays(String time) {
        assertThat(MessagesQuery.parse(Map.of("time", time)).timeMs()).isEqualTo(1_769_860_800_000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"yesterday", "2026-02-30", "31.01.2026", "12:00", "20260131", "-1", "99999999999999999999"})
    void anythingElseIsNoTime(String time) {
        assertThatThrownBy(() -> MessagesQuery.parse(Map.of("time", time)))
                .hasMessageStartingWith("time=" + time + ": write ");
    }

    @Test
    void offsetsWithoutARecordDoNotCount() {
        write(0, 1, "last");
        logs.get(0).addAll(Collections.nCopies(100, null));
        assertThat(values(read("limit=1"))).containsExactly("last");
    }

    @Test
    void aSearchThatIsCutShortGoesOnWithoutAGap() {
        write(0, 1, "needle");
        write(0, 50, "x".repeat(1 << 20));
        MessageViews.Messages first = read("filter=needle");
        assertThat(first.messages()).isEmpty();
        assertThat(first.ended()).isEqualTo("bytes");
        MessageViews.Messages second = read(
                "filter=needle&partition=0&before=" + first.reached().get(0).from());
        assertThat(values(second)).containsExactly("needle");
        assertThat(first.scanned() + second.scanned()).isEqualTo(51);
    }

    @Test
    void matchesBeyondTheLimitAreLeftForTheNextResponse() {
        write(0, 20, "yes");
        MessageViews.Messages found = read("filter=yes&limit=3");
        assertThat(found.messages()).extracting(MessageViews.Message::offset).containsExactly(17L, 18L, 19L);
        assertThat(found.reached()).containsExactly(new MessageViews.Reach(0, 0, 20, 17, 20));
    }

    @Test
    void aReadFromAnOffsetReturnsTheFirstMessagesAndTheNextOffset() {
        write(0, 10, "x");
        MessageViews.Messages found = read("partition=0&offset=4&limit=2");
        assertThat(found.ended()).isEqualTo("limit");
        assertThat(found.reached()).containsExactly(new MessageViews.Reach(0, 0, 10, 4, 6));
        assertThat(read("partition=0&offset=5000").reached()).containsExactly(new MessageViews.Reach(0, 0, 10, 10, 10));
    }

    @ParameterizedTest
    @ValueSource(strings = {"earliest", "latest"})
    void aRequestReadsAndReturnsALimitedNumberOfBytes(String offset) {
        write(0, 100, "x".repeat(1 << 20));
        assertThat(read("filter=never&offset=" + offset).scanned()).isEqualTo(32);
        MessageViews.Messages found = read("bytes=1048576&offset=" + offset);
        assertThat(found.messages()).hasSize(4);
        assertThat(found.ended()).isEqualTo("bytes");
    }

    @Test
    void otherDataIsEncodedInBase64AndTextIsCutBetweenCharacters() {
        assertThat(RecordViews.data(new byte[] {(byte) 0xc3, 0x28}, 10))
                .isEqualTo(new MessageViews.Data(2, false, null, "wyg="));
        assertThat(RecordViews.data("aä".getBytes(StandardCharsets.UTF_8), 2))
                .isEqualTo(new MessageViews.Data(3, true, "a", null));
        assertThat(RecordViews.data(null, 10)).isEqualTo(new MessageViews.Data(-1, false, null, null));
        assertThat(RecordViews.data(new byte[0], 10)).isEqualTo(new MessageViews.Data(0, false, "", null));
    }

    /** The timestamps have {@code spread} different values, in any order. */
    @ParameterizedTest
    @CsvSource({"1, ''", "1, rare", "7, ''", "7, rare", "100000, ''", "100000, rare"})
    void pagingShowsEachRecordOnceAndEachPartitionInOrderInBothDirections(int spread, String filter) {
        Random random = new Random(spread);
        timestamps = () -> random.nextInt(spread);
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            int partition = random.nextInt(1 + random.nextInt(4));
            String value = random.nextInt(5) == 0 ? "rare" : "usual";
            write(partition, 1, value);
            if (value.contains(filter)) {
                expected.add(partition + "@" + (logs.get(partition).size() - 1));
            }
        }
        String search = "limit=17&filter=" + filter;

        List<MessageViews.Message> backwards = new ArrayList<>();
        MessageViews.Messages page = read(search);
        assertThat(page.newer()).isNull();
        for (backwards.addAll(page.messages()); page.older() != null; backwards.addAll(0, page.messages())) {
            page = read(search + "&older=" + page.older());
        }
        List<MessageViews.Message> forwards = new ArrayList<>(page.messages());
        while (page.newer() != null) {
            page = read(search + "&newer=" + page.newer());
            forwards.addAll(page.messages());
        }

        for (List<MessageViews.Message> shown : List.of(backwards, forwards)) {
            assertThat(shown)
                    .map(each -> each.partition() + "@" + each.offset())
                    .containsExactlyInAnyOrderElementsOf(expected);
            logs.keySet()
                    .forEach(partition -> assertThat(shown)
                            .filteredOn(each -> each.partition() == partition)
                            .map(MessageViews.Message::offset)
                            .isSorted());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"older=*", "older=gA", "newer=AAI&offset=earliest", "older=AAI&newer=AAI"})
    void aWrongCursorIsRefused(String parameters) {
        assertThatThrownBy(() -> read(parameters)).isInstanceOf(Refusal.class).hasMessageContaining("older");
    }
}
