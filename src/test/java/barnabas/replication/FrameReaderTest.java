package barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.consensus.Message;
import barnabas.consensus.ReplicaId;
import barnabas.model.BrokerId;
import barnabas.model.Position;
import barnabas.model.Starts;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/**
 * Frames are read as they were written, however the bytes are split. Invalid bytes are refused before memory is
 * reserved for them.
 */
class FrameReaderTest {
    private static final int RECORDS_MAX = 4 << 20;

    private final FrameReader reader = new FrameReader(RECORDS_MAX);

    @Property(tries = 50)
    void framesAreReadHoweverTheBytesAreSplit(@ForAll Random random) throws BadFrameException {
        FrameReader cut = new FrameReader(RECORDS_MAX);
        Outbox outbox = new Outbox(new LinkBudget(192 << 20, 64 << 20));
        outbox.setWindow(64 << 20);
        outbox.offerControl(hello());
        outbox.offerControl(new Frame.LeaderList(List.of(), true));
        List<byte[]> records = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            byte[] bytes = new byte[random.nextBoolean() ? random.nextInt(100) : random.nextInt(1 << 20)];
            random.nextBytes(bytes);
            records.add(bytes);
            outbox.offer(FrameCodec.encode(said(i, bytes.length)), ByteBuffer.wrap(bytes));
        }
        List<Frame> frames = new ArrayList<>();
        List<ByteBuffer> got = new ArrayList<>();
        ByteBuffer bytes = outbox.take(0);
        for (int pings = 0; bytes.hasRemaining(); pings++) {
            while (bytes.hasRemaining()) {
                int count = 1 + random.nextInt(random.nextBoolean() ? 20 : 100_000);
                byte[] chunk = new byte[Math.min(count, bytes.remaining())];
                bytes.get(chunk);
                cut.add(ByteBuffer.wrap(chunk));
                for (Frame frame = cut.next(); frame != null; frame = cut.next()) {
                    frames.add(frame);
                    if (frame instanceof Frame.RaftMessage) {
                        got.add(cut.takeRecords());
                    }
                }
            }
            outbox.onWritten();
            if (pings < 5) {
                outbox.ping();
                outbox.offerRequestOrResponse(FrameCodec.encode(request(pings)));
            }
            bytes = outbox.take(pings);
        }
        assertThat(frames.get(0)).isEqualTo(hello());
        assertThat(frames.stream().filter(Frame.Ping.class::isInstance)).hasSize(5);
        assertThat(frames.stream().filter(Frame.Request.class::isInstance))
                .containsExactly(request(0), request(1), request(2), request(3), request(4));
        assertThat(frames.stream().filter(Frame.RaftMessage.class::isInstance))
                .map(frame -> ((Frame.RaftMessage) frame).message().term())
                .containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11);
        assertThat(got)
                .containsExactlyElementsOf(
                        records.stream().map(ByteBuffer::wrap).toList());
        assertThat(cut.isMidFrame()).isFalse();
    }

    private static Frame request(int number) {
        return new Frame.Request(number, (byte) 1, ByteBuffer.allocate(4).putInt(0, number));
    }

    @Test
    void aFirstFrameThatIsTooLongIsRefused() {
        assertThatThrownBy(() -> next(head(1025, FrameCodec.HELLO)))
                .isInstanceOf(BadFrameException.class)
                .hasMessageContaining("bytes=1025 limit=1024");
    }

    @Test
    void anImpossibleLengthIsRefused() throws BadFrameException {
        for (int length : new int[] {-1, FrameReader.BODY_MAX + 1, Integer.MAX_VALUE}) {
            FrameReader fresh = new FrameReader(RECORDS_MAX);
            next(fresh, FrameCodec.encode(hello()));
            assertThatThrownBy(() -> next(fresh, head(length, (byte) 9)))
                    .isInstanceOf(BadFrameException.class)
                    .hasMessageContaining("limit=" + FrameReader.BODY_MAX);
        }
    }

    @Test
    void recordsOfAnImpossibleLengthAreRefused() throws BadFrameException {
        for (int length : new int[] {-1, RECORDS_MAX + 1, Integer.MAX_VALUE}) {
            FrameReader fresh = new FrameReader(RECORDS_MAX);
            next(fresh, FrameCodec.encode(hello()));
            assertThatThrownBy(() -> next(fresh, FrameCodec.encode(said(1, length))))
                    .isInstanceOf(BadFrameException.class)
                    .hasMessageContaining("records bytes=" + length);
        }
    }

    @Test
    void recordsTakeNoMemoryBeforeTheyArrive() throws BadFrameException {
        for (int i = 0; i < 4; i++) { // more than the heap has
            FrameReader fresh = new FrameReader(Integer.MAX_VALUE);
            next(fresh, FrameCodec.encode(hello()));
            assertThat(next(fresh, FrameCodec.encode(said(1, Integer.MAX_VALUE - 8))))
                    .isNull();
        }
    }

    @Test
    void recordsWithoutAMessageAreRefused() throws BadFrameException {
        greet();
        assertThatThrownBy(() -> next(head(10, FrameCodec.RECORDS)))
                .isInstanceOf(BadFrameException.class)
                .hasMessageContaining("were not announced by a message");
    }

    @Test
    void moreRecordsThanWereAnnouncedAreRefused() throws BadFrameException {
        greet();
        assertThat(next(FrameCodec.encode(said(1, 9)))).isNull();
        assertThatThrownBy(() -> next(head(10, FrameCodec.RECORDS))).isInstanceOf(BadFrameException.class);
    }

    @Test
    void aMessageBeforeAllRecordsOfThePreviousOneIsRefused() throws BadFrameException {
        greet();
        assertThat(next(FrameCodec.encode(said(1, 9)))).isNull();
        assertThat(reader.isMidFrame()).isTrue();
        assertThatThrownBy(() -> next(FrameCodec.encode(said(2, 0))))
                .isInstanceOf(BadFrameException.class)
                .hasMessageContaining("before all records of the previous one");
    }

    private void greet() throws BadFrameException {
        assertThat(next(FrameCodec.encode(hello()))).isEqualTo(hello());
        assertThat(reader.next()).isNull();
    }

    private Frame next(ByteBuffer bytes) throws BadFrameException {
        return next(reader, bytes);
    }

    private static Frame next(FrameReader reader, ByteBuffer bytes) throws BadFrameException {
        reader.add(bytes);
        return reader.next();
    }

    private static ByteBuffer head(int bodyBytes, byte type) {
        ByteBuffer head = ByteBuffer.allocate(FrameCodec.HEAD_BYTES);
        FrameCodec.putHead(head, 0, bodyBytes, type);
        return head;
    }

    private static Frame.Hello hello() {
        return new Frame.Hello(Optional.empty(), new BrokerId(1), new UUID(1, 1), 1, 1);
    }

    private static Frame.RaftMessage said(int term, int recordsBytes) {
        ReplicaId replica = new ReplicaId(new BrokerId(1), new UUID(1, 1));
        return new Frame.RaftMessage(
                LinkedBroker.partition(0),
                new Message.Append(replica, replica, term, Position.START, List.of(), 0, 0, Starts.ZERO),
                recordsBytes);
    }
}
