package barnabas.it.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.LiveFiles;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What an operator can see of a broker's flush log: counters, events and files. */
public record FlushLogView(BrokerProcess broker, int brokerId) {
    /** The paths of both files contain this, and no others. */
    public static final String IN_PATH = "/flush-";

    private static final int IN_FIRST_FRAME = 4096 + 40;
    private static final int FRAMES_OF_USE = 50;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The frames since the broker's start. */
    public long frames() throws IOException, InterruptedException {
        return counter("barnabas_flush_log_frames_total");
    }

    /** Rule B3: how often logs have flushed their own files for this reason since the broker's start. */
    public long ownFlushes(String reason) throws IOException, InterruptedException {
        return counter("barnabas_own_flushes_total{reason=\"" + reason + "\"");
    }

    /** Rule V1: what is appended, but not written to the segments yet. */
    public long cachedBytes() throws IOException, InterruptedException {
        return counter("barnabas_write_cache_bytes");
    }

    /** Waits until the write cache has more than can be waiting for an acknowledgement. */
    public void awaitAcknowledgedInCache(long unacknowledgedBytesMax) {
        await("the write cache has acknowledged records")
                .until(this::cachedBytes, bytes -> bytes > unacknowledgedBytesMax);
    }

    /** Rule V3: waits until the segments have all records of a quiet broker. */
    public void awaitEmptyCache() {
        await("the write cache is empty").until(this::cachedBytes, bytes -> bytes == 0);
    }

    private long counter(String start) throws IOException, InterruptedException {
        return (long)
                broker.metrics(start).findFirst().orElseThrow(() -> new AssertionError("there is no metric " + start));
    }

    /** Waits until all partitions of a busy topic have joined the flush log (rule B4), and for further frames. */
    public void awaitInUse(String topic, int partitions) throws IOException, InterruptedException {
        await("all partitions of " + topic + " have a token file")
                .until(() -> tokenFiles().stream()
                                .filter(file -> file.getParent()
                                        .getFileName()
                                        .toString()
                                        .startsWith(topic + "-"))
                                .count()
                        == partitions);
        long before = frames();
        await("the flush log is in use").until(this::frames, now -> now >= before + FRAMES_OF_USE);
    }

    /** The details of the events since the broker's start, of one kind or of several with commas between. */
    public List<JsonNode> events(String kind) throws IOException, InterruptedException {
        List<JsonNode> details = new ArrayList<>();
        Instant start = ProcessHandle.of(broker.pid())
                .orElseThrow()
                .info()
                .startInstant()
                .orElseThrow();
        String found = broker.get("/api/events?broker=" + brokerId + "&since=" + start + "&kind=" + kind);
        for (JsonNode event : JSON.readTree(found).required("events")) {
            details.add(event.path("details"));
        }
        return details;
    }

    /** Waits for an event of this kind, and returns its details. */
    public JsonNode awaitEvent(String kind) {
        return await("the event " + kind)
                .ignoreExceptions()
                .until(() -> events(kind), events -> !events.isEmpty())
                .get(0);
    }

    /** Rule B6: the segments lacked bytes at the broker's start, so only the replay can have saved these records. */
    public void assertHasRestoredBytes() {
        JsonNode replay = awaitEvent("flush-log-replayed");
        System.out.println("flush-log-replayed " + replay);
        assertThat(replay.path("restoredBytes").asLong()).as(replay.toString()).isPositive();
    }

    public Path largestFile() {
        return Collections.max(
                files(), Comparator.comparingLong(file -> file.toFile().length()));
    }

    public List<Path> files() {
        return named("flush-");
    }

    public List<Path> tokenFiles() {
        return named("shared-");
    }

    private List<Path> named(String prefix) {
        return LiveFiles.steady(() -> {
            try (Stream<Path> files = Files.walk(broker.dataDir())) {
                return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                        .toList();
            }
        });
    }

    /** Damages the first frame of the file that is in use, and returns that file. Valid frames follow (rule B8). */
    public Path flipABit() throws IOException {
        Path file = largestFile();
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(IN_FIRST_FRAME);
            int was = bytes.read();
            bytes.seek(IN_FIRST_FRAME);
            bytes.write(was ^ 1);
        }
        return file;
    }
}
