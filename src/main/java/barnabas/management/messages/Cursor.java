package barnabas.management.messages;

import barnabas.management.http.Refusal;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * A border between two pages of messages: an offset in each partition. A time would not do, because timestamps can be
 * equal or out of order.
 *
 * @param offsets those of consecutive partitions, from {@code firstPartition} on
 */
record Cursor(int firstPartition, List<Long> offsets) {
    private static final int VARLONG_BYTES_MAX = 10;

    /** @param offsets by partition, without gaps */
    static Cursor of(SortedMap<Integer, Long> offsets) {
        return new Cursor(offsets.firstKey(), List.copyOf(offsets.values()));
    }

    /** All records of a partition that was added since are newer than the border. */
    long offset(int partition) {
        int index = partition - firstPartition;
        return index >= 0 && index < offsets.size() ? offsets.get(index) : 0;
    }

    /** The text for an address. Partitions often have similar offsets, so their differences keep it short. */
    String encode() {
        ByteBuffer bytes = ByteBuffer.allocate((offsets.size() + 1) * VARLONG_BYTES_MAX);
        ByteUtils.writeVarint(firstPartition, bytes);
        long last = 0;
        for (long offset : offsets) {
            ByteUtils.writeVarlong(offset - last, bytes);
            last = offset;
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(bytes.array(), bytes.position()));
    }

    /** Throws a {@link Refusal} that names the parameter if the text is no cursor. */
    static Cursor decode(String parameter, String text) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
            int firstPartition = ByteUtils.readVarint(bytes);
            List<Long> offsets = new ArrayList<>();
            long last = 0;
            while (bytes.hasRemaining()) {
                last += ByteUtils.readVarlong(bytes);
                offsets.add(last);
            }
            return new Cursor(firstPartition, offsets);
        } catch (IllegalArgumentException | BufferUnderflowException unreadable) {
            throw Refusal.badField(
                    parameter, "The parameter " + parameter + " must have the value of that field in a response.");
        }
    }
}
