package barnabas.sockets;

import java.nio.ByteBuffer;
import java.util.Random;

/** One end of a connection in memory. It takes and returns some bytes at a time, and sometimes none. */
final class MemoryChannel extends FakeChannel {
    private static final int ROOM = 200_000;

    private final Random random;
    private final ByteBuffer arrived = ByteBuffer.allocate(ROOM);
    private MemoryChannel other = this;
    private boolean ended;
    private int most = Integer.MAX_VALUE;

    private MemoryChannel(Random random) {
        this.random = random;
    }

    /** Connects two ends. */
    static MemoryChannel[] pair(Random random) {
        MemoryChannel[] ends = {new MemoryChannel(random), new MemoryChannel(random)};
        ends[0].other = ends[1];
        ends[1].other = ends[0];
        return ends;
    }

    /** From now on, this end takes and returns at most so many bytes at a time. */
    void slow(int bytes) {
        most = bytes;
    }

    private int some(int possible) {
        return Math.min(possible, most == Integer.MAX_VALUE ? possible : random.nextInt(most));
    }

    @Override
    public int read(ByteBuffer into) {
        arrived.flip();
        int count = some(Math.min(arrived.remaining(), into.remaining()));
        into.put(arrived.slice(0, count));
        arrived.position(count).compact();
        return count == 0 && ended && arrived.position() == 0 ? -1 : count;
    }

    @Override
    public int write(ByteBuffer from) {
        int count = some(Math.min(other.arrived.remaining(), from.remaining()));
        other.arrived.put(from.slice(from.position(), count));
        from.position(from.position() + count);
        return count;
    }

    @Override
    public void closeOutput() {
        other.ended = true;
    }

    @Override
    public boolean isOpen() {
        return !ended;
    }

    @Override
    public void close() {
        closeOutput();
    }
}
