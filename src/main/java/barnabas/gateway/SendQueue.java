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
    /** Pieces that are not sent from their file are gathered here, so that they share a system call. */
    private static final ThreadLocal<ByteBuffer> GATHERED =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(128 << 10));

    private final ArrayDeque<WireBytes> pieces = new ArrayDeque<>();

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
            if (pieces.getFirst() instanceof WireBytes.InFile file && !file.isBetterCopied(sentOfFile)) {
                offered = Math.min(file.size() - sentOfFile, max - written);
                taken = (int) file.transferTo(socket.forFiles(), sentOfFile, offered);
            } else {
                ByteBuffer gathered = gather();
                offered = gathered.remaining();
                taken = socket.write(gathered);
            }
            skip(taken);
            written += taken;
            takesMore = taken == offered;
        }
        return written;
    }

    /** Copies the head of the queue, up to a piece that is sent from its file. */
    private ByteBuffer gather() throws IOException {
        ByteBuffer gathered = GATHERED.get().clear();
        int length = 0;
        int from = sentOfFile;
        for (WireBytes piece : pieces) {
            int part = Math.min(gathered.capacity() - length, piece.size() - from);
            if (piece instanceof WireBytes.InMemory memory) {
                gathered.put(length, memory.bytes(), memory.bytes().position(), part);
            } else if (piece instanceof WireBytes.InFile file && file.isBetterCopied(from)) {
                file.read(gathered.slice(length, part), from);
            } else {
                break;
            }
            length += part;
            from = 0;
            if (length == gathered.capacity()) {
                break;
            }
        }
        return gathered.limit(length);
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
