package barnabas.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.records.WireBytes;
import barnabas.sockets.FakeChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class SendQueueTest {
    /** Accepts some bytes at a time, and sometimes none. */
    private static final class Socket extends FakeChannel {
        final ByteArrayOutputStream taken = new ByteArrayOutputStream();
        private final Random random;
        private int room;

        Socket(Random random) {
            this.random = random;
        }

        void makeRoom() {
            room = random.nextInt(300_000);
        }

        @Override
        public int write(ByteBuffer source) {
            int count = Math.min(room, source.remaining());
            room -= count;
            byte[] bytes = new byte[count];
            source.get(bytes);
            taken.writeBytes(bytes);
            return count;
        }
    }

    private static final class FileInMemory implements WireBytes.InFile {
        private final byte[] bytes;
        private final int copiedFrom;

        FileInMemory(byte[] bytes, int copiedFrom) {
            this.copiedFrom = copiedFrom;
            this.bytes = bytes;
        }

        @Override
        public int size() {
            return bytes.length;
        }

        @Override
        public long transferTo(WritableByteChannel to, int from, int count) throws IOException {
            return to.write(ByteBuffer.wrap(bytes, from, count));
        }

        @Override
        public boolean isBetterCopied(int from) {
            return from >= copiedFrom;
        }

        @Override
        public void read(ByteBuffer into, int from) {
            into.put(0, bytes, from, into.limit());
        }
    }

    @Property(tries = 200)
    void allBytesAreWrittenOnceAndInOrder(@ForAll long seed, @ForAll @IntRange(max = 40) int pieces)
            throws IOException {
        Random random = new Random(seed);
        SendQueue unsent = new SendQueue();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < pieces; i++) {
            byte[] bytes = new byte[random.nextInt(random.nextBoolean() ? 50 : 400_000)];
            random.nextBytes(bytes);
            all.writeBytes(bytes);
            unsent.add(List.of(
                    random.nextBoolean()
                            ? new FileInMemory(bytes, random.nextInt(-200_000, 400_000))
                            : memory(bytes, random)));
        }
        Socket socket = new Socket(random);
        while (!unsent.isEmpty()) {
            socket.makeRoom();
            int before = socket.taken.size();
            assertThat(unsent.writeTo(socket, 1 << 20)).isEqualTo(socket.taken.size() - before);
        }
        assertThat(socket.taken.toByteArray()).isEqualTo(all.toByteArray());
    }

    private static WireBytes memory(byte[] bytes, Random random) {
        if (random.nextBoolean()) {
            return new WireBytes.InMemory(
                    ByteBuffer.allocateDirect(bytes.length).put(bytes).flip());
        }
        return new WireBytes.InMemory(ByteBuffer.wrap(bytes));
    }

    @Test
    void aWriteExceedsItsLimitOnlySlightly() throws IOException {
        SendQueue unsent = new SendQueue();
        List<WireBytes> pieces = new ArrayList<>();
        for (int i = 0; i < 64; i++) {
            pieces.add(new WireBytes.InMemory(ByteBuffer.allocate(64 << 10)));
        }
        unsent.add(pieces);
        Socket socket = new Socket(new Random(1));
        socket.room = Integer.MAX_VALUE;
        assertThat(unsent.writeTo(socket, 1 << 20)).isBetween(1 << 20, (1 << 20) + (128 << 10));
    }
}
