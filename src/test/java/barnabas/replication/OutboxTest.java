package barnabas.replication;

import static barnabas.replication.LinkedBroker.NOTHING;
import static barnabas.replication.LinkedBroker.partition;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.replication.Outbox.Offer;
import barnabas.sockets.FakeChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The order in which data are written to a connection, and the limits of the queue. */
class OutboxTest {
    private static final int MIB = 1 << 20;
    /** The length of {@code request(10)}. */
    private static final int REQUEST_BYTES = FrameCodec.HEAD_BYTES + 13 + 10;

    private static final Frame LIST = new Frame.LeaderList(List.of(), true);

    private final LinkBudget budget = new LinkBudget(12 * MIB, 4 * MIB);
    private final Outbox outbox = new Outbox(budget);

    @BeforeEach
    void window() {
        outbox.setWindow(2 * MIB);
    }

    private void begin() {
        outbox.offerControl(LIST);
        outbox.take(0);
        outbox.onWritten();
    }

    @Test
    void aSessionBeginsWithTheListOfLeaders() {
        outbox.ping();
        outbox.offerControl(LIST);
        assertThat(type(outbox.take(1))).isEqualTo((byte) 2);
        outbox.onWritten();
        assertThat(type(outbox.take(1))).as("ping").isEqualTo((byte) 6);
    }

    @Test
    void pingsAndEchoesAreSentBetweenThePartsOfAnAppend() {
        begin();
        outbox.offer(message(), ByteBuffer.allocate(MIB));
        int first = outbox.take(1).remaining();
        assertThat(first).isBetween(Outbox.WRITE_MAX / 2, Outbox.WRITE_MAX);
        outbox.ping();
        outbox.echo(7);
        outbox.onWritten();
        ByteBuffer second = outbox.take(42);
        assertThat(second.get(Integer.BYTES)).as("echo").isEqualTo((byte) 7);
        assertThat(second.getLong(FrameCodec.HEAD_BYTES)).isEqualTo(7);
        int ping = 2 * FrameCodec.HEAD_BYTES + Long.BYTES;
        assertThat(second.getLong(ping))
                .as("the time at which it is written to the socket")
                .isEqualTo(42);
    }

    @Test
    void theWriterLetsItsConnectionReadBetweenThePartsOfAnAppend() throws IOException {
        begin();
        outbox.offer(message(), ByteBuffer.allocate(MIB));
        ByteBuffer socket = ByteBuffer.allocate(2 * MIB);
        LinkWriter writer = new LinkWriter(outbox, new FakeChannel() {
            @Override
            public int write(ByteBuffer from) {
                int bytes = from.remaining();
                socket.put(from);
                return bytes;
            }
        });

        for (int part = 1; part <= MIB / Outbox.WRITE_MAX; part++) {
            assertThat(writer.write(1)).isEqualTo(LinkWriter.Progress.YIELDED);
            assertThat(socket.position()).isLessThanOrEqualTo(part * Outbox.WRITE_MAX);
        }

        assertThat(writer.write(1)).isEqualTo(LinkWriter.Progress.DONE);
        assertThat(socket.position()).isGreaterThan(MIB);
        assertThat(outbox.isIdle()).isTrue();
    }

    @Test
    void aPingThatHasLeftRecentlyIsNotRepeated() {
        begin();
        outbox.ping();
        outbox.take(1000);
        outbox.onWritten();

        outbox.pingUnlessSentAfter(999);
        assertThat(drained()).isZero();
        outbox.pingUnlessSentAfter(1000);
        assertThat(drained()).isEqualTo(FrameCodec.HEAD_BYTES + Long.BYTES);
    }

    @Test
    void onlyMessagesOfReplicasMakeALinkBusy() {
        begin();
        outbox.offer(message(), ByteBuffer.allocate(100));
        outbox.take(1000);
        outbox.onWritten();

        outbox.ping();
        outbox.take(2000);

        assertThat(outbox.lastMessageMs()).isEqualTo(1000);
    }

    @Test
    void smallMessagesShareAWrite() {
        begin();
        for (int i = 0; i < 100; i++) {
            outbox.offer(message(), ByteBuffer.allocate(100));
        }
        outbox.take(1);
        outbox.onWritten();
        assertThat(outbox.take(1).hasRemaining()).isFalse();
        assertThat(outbox.isIdle()).isTrue();
    }

    @Test
    void onlyTheFirstMessageInAnEmptyQueueWakesTheWriter() {
        begin();
        assertThat(outbox.offer(message(), NOTHING)).as("a write is under way").isEqualTo(Offer.QUEUED);
        outbox.take(1);
        outbox.onWritten();
        assertThat(outbox.take(1).hasRemaining()).isFalse();
        assertThat(outbox.offer(message(), NOTHING)).isEqualTo(Offer.WAKE);
        assertThat(outbox.offer(message(), NOTHING)).isEqualTo(Offer.QUEUED);
        assertThat(outbox.ping()).isFalse();
    }

    @Test
    void appendsAboveTheLimitAreRefusedBeforeSmallMessagesAre() {
        for (int i = 0; i < 3; i++) {
            assertThat(outbox.offer(message(), ByteBuffer.allocate(MIB))).isEqualTo(Offer.QUEUED);
        }
        assertThat(outbox.offer(message(), ByteBuffer.allocate(MIB))).isEqualTo(Offer.FULL);
        assertThat(outbox.offer(message(), NOTHING)).isEqualTo(Offer.QUEUED);
        long small = 0;
        while (outbox.offer(message(), NOTHING) == Offer.QUEUED) {
            small++;
        }
        assertThat(small).isPositive();
        assertThat(outbox.queuedBytes()).isBetween(4L * MIB, 5L * MIB);
        assertThat(outbox.offerControl(LIST))
                .as("it is never refused, and the writer is already awake")
                .isFalse();
    }

    @Test
    void slowLinksShareOneBudgetAndLeaveRoomForAnother() {
        List<Outbox> slow = Stream.generate(() -> new Outbox(budget)).limit(29).toList();
        for (int i = 0; i < 100; i++) {
            slow.forEach(link -> link.offer(message(), ByteBuffer.allocate(64 << 10)));
        }

        assertThat(slow.stream().mapToLong(Outbox::queuedBytes).sum()).isBetween(10L * MIB, 12L * MIB);
        assertThat(outbox.offer(message(), ByteBuffer.allocate(64 << 10))).isEqualTo(Offer.QUEUED);
        assertThat(outbox.offer(message(), ByteBuffer.allocate(64 << 10))).isEqualTo(Offer.QUEUED);

        slow.forEach(Outbox::close);
        assertThat(budget.freeBytes()).isEqualTo(12 * MIB - outbox.queuedBytes());
    }

    @Test
    void aLinkProceedsAndVotesWhenOthersHaveUsedUpTheBudget() {
        begin();
        new Outbox(budget).offer(message(), ByteBuffer.allocate(12 * MIB));

        assertThat(outbox.offer(message(), ByteBuffer.allocate(MIB))).isEqualTo(Offer.QUEUED);
        assertThat(outbox.offer(message(), ByteBuffer.allocate(MIB))).isEqualTo(Offer.FULL);
        assertThat(outbox.offer(message(), NOTHING)).isEqualTo(Offer.QUEUED);
        assertThat(drained()).isGreaterThan(MIB);
        assertThat(outbox.offer(message(), ByteBuffer.allocate(MIB))).isEqualTo(Offer.WAKE);
    }

    @Test
    void anAppendThatIsLongerThanTheWindowDoesNotWaitForTheCreditOfAShortMessage() {
        begin();
        outbox.offer(message(), NOTHING);
        outbox.offer(message(), ByteBuffer.allocate(3 * MIB));

        assertThat(drained()).isGreaterThan(3 * MIB);
    }

    @Test
    void anAppendThatIsLargerThanTheLimitIsSentAlone() {
        begin();
        assertThat(outbox.offer(message(), ByteBuffer.allocate(9 * MIB))).isEqualTo(Offer.QUEUED);
        assertThat(drained()).isGreaterThan(9 * MIB);
    }

    @Test
    void theReceiverNeverHoldsMoreThanItsWindow() {
        begin();
        for (int i = 0; i < 3; i++) {
            outbox.offer(message(), ByteBuffer.allocate(900 << 10));
        }
        assertThat(drained()).as("two of three appends").isBetween(1800 << 10, 1900 << 10);
        assertThat(outbox.ping()).as("pings need no credit").isTrue();
        assertThat(drained()).isEqualTo(FrameCodec.HEAD_BYTES + Long.BYTES);
        assertThat(outbox.onCredit(Frame.RaftMessage.heldBytes(900 << 10)))
                .as("it wakes the writer")
                .isTrue();
        assertThat(drained()).isBetween(900 << 10, 910 << 10);
        assertThat(outbox.isIdle()).isTrue();
    }

    @Test
    void requestsOvertakeMessagesAndLeaveTogether() {
        outbox.offerRequestOrResponse(request(10));
        outbox.offerControl(LIST);
        assertThat(type(outbox.take(1))).as("nothing overtakes the list").isEqualTo((byte) 2);
        outbox.onWritten();
        for (int i = 0; i < 3; i++) {
            outbox.offer(message(), ByteBuffer.allocate(MIB));
        }
        for (int i = 0; i < 9; i++) {
            outbox.offerRequestOrResponse(request(10));
        }
        ByteBuffer write = outbox.take(1);
        for (int i = 0; i < 10; i++) {
            assertThat(write.get(Integer.BYTES + i * REQUEST_BYTES)).isEqualTo((byte) 14);
        }
        assertThat(write.get(Integer.BYTES + 10 * REQUEST_BYTES)).isEqualTo(type(message()));
    }

    @Test
    void requestsHaveALimitOfTheirOwn() {
        begin();
        outbox.offer(message(), ByteBuffer.allocate(9 * MIB));
        long taken = 0;
        while (outbox.offerRequestOrResponse(request(60_000)) == Offer.QUEUED) {
            taken += 60_000;
        }
        assertThat(outbox.offerRequestOrResponse(request(60_000))).isEqualTo(Offer.FULL);
        assertThat(taken).isBetween(Outbox.REQUEST_BYTES_MAX - 100_000L, (long) Outbox.REQUEST_BYTES_MAX);
        assertThat(outbox.take(1).remaining()).isLessThanOrEqualTo(Outbox.WRITE_MAX);
        outbox.onWritten();
        assertThat(drained()).isGreaterThan(9 * MIB);
        assertThat(outbox.isIdle()).isTrue();
    }

    @Test
    void messagesProceedHoweverManyRequestsThereAre() {
        begin();
        outbox.offer(message(), ByteBuffer.allocate(MIB));
        for (int write = 0; write < 12; write++) {
            while (outbox.offerRequestOrResponse(request(1000)) == Offer.QUEUED) {
                // Repeat until it is full.
            }
            outbox.take(1);
            outbox.onWritten();
        }
        assertThat(outbox.queuedBytes()).isZero();
    }

    @Test
    void aClosedQueueAcceptsNothing() {
        begin();
        outbox.offer(message(), ByteBuffer.allocate(MIB));
        outbox.close();
        assertThat(outbox.offer(message(), NOTHING)).isEqualTo(Offer.CLOSED);
        assertThat(outbox.offerRequestOrResponse(request(1))).isEqualTo(Offer.CLOSED);
        assertThat(outbox.offerControl(LIST)).isFalse();
        assertThat(outbox.queuedBytes()).isZero();
    }

    private int drained() {
        int bytes = 0;
        ByteBuffer write = outbox.take(1);
        while (write.hasRemaining()) {
            bytes += write.remaining();
            outbox.onWritten();
            write = outbox.take(1);
        }
        return bytes;
    }

    private static byte type(ByteBuffer write) {
        return write.get(Integer.BYTES);
    }

    private static ByteBuffer request(int bytes) {
        return FrameCodec.encode(new Frame.Request(1, (byte) 1, ByteBuffer.allocate(bytes)));
    }

    private static ByteBuffer message() {
        return FrameCodec.encode(new Frame.Lead(partition(0), 1)); // its content does not matter here
    }
}
