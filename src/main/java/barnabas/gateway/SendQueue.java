package barnabas.gateway;

import barnabas.records.WireBytes;
import barnabas.sockets.WireChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The encoded responses that the socket has not taken yet, in order. Records can be parts of files, which are sent from
 * there.
 */
final class SendQueue {
    /** Bytes written from the heap at a time. Java first copies everything that it is given out of the heap. */
    private static final int MEMORY_MAX = 128 << 10;

    private static final int BUFFERS_MAX = 16;

    private final ArrayDeque<WireBytes> pieces = new ArrayDeque<>();
    private final ByteBuffer[] gathered = new ByteBuffer[BUFFERS_MAX];
    /** How much of the first piece is sent, if this piece is in a file. */
    private int sentOfFile;

    void add(List<WireBytes> more) {
        pieces.addAll(more);
    }

    boolean isEmpty() {
        return pieces.isEmpty();
    }

    /** Writes what the socket takes, but not much more than {@code max} bytes. Returns the number of bytes written. */
    int writeTo(WireChannel socket, int max) throws IOException {
        int written = 0;
        boolean takesMore = true;
        while (takesMore && written < max && !pieces.isEmpty()) {
            int offered;
            int taken;
            if (pieces.getFirst() instanceof WireBytes.InFile file) {
                offered = Math.min(file.size() - sentOfFile, max - written);
                taken = (int) file.transferTo(socket.forFiles(), sentOfFile, offered);
            } else {
                int buffers = gather();
                offered = 0;
                for (int i = 0; i < buffers; i++) {
                    offered += gathered[i].remaining();
                }
                taken = (int) socket.write(gathered, 0, buffers);
            }
            skip(taken);
            written += taken;
            takesMore = taken == offered;
        }
        return written;
    }

    /** Collects the buffers at the head of the queue that are in memory. Returns their number. */
    private int gather() {
        int count = 0;
        int left = MEMORY_MAX;
        for (WireBytes piece : pieces) {
            if (count == BUFFERS_MAX || left == 0 || !(piece instanceof WireBytes.InMemory memory)) {
                break;
            }
            ByteBuffer bytes = memory.bytes();
            int part = Math.min(left, bytes.remaining());
            gathered[count++] = bytes.slice(bytes.position(), part);
            left -= part;
        }
        return count;
    }

    private void skip(int count) {
        int left = count;
        while (!pieces.isEmpty()) {
            WireBytes first = pieces.getFirst();
            if (first instanceof WireBytes.InMemory memory) {
                int part = Math.min(left, memory.size());
                memory.bytes().position(memory.bytes().position() + part);
                left -= part;
                if (memory.size() > 0) {
                    return;
                }
            } else {
                int part = Math.min(left, first.size() - sentOfFile);
                sentOfFile += part;
                left -= part;
                if (sentOfFile < first.size()) {
                    return;
                }
                sentOfFile = 0;
            }
            pieces.removeFirst();
        }
    }
}
