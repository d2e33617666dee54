package barnabas.gateway;

import barnabas.model.LastDeliveryHint;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of one frame for the message classes that kafka-clients generates, and limits the memory that these
 * classes use. For an array they allocate as many places as the client announces, and an element of two bytes becomes
 * an object of fifty. Therefore a frame may hold {@link #FIELDS_MAX} fields at most, and no announced number may exceed
 * the remaining fields or bytes (CVE-2026-111108). Unknown tagged fields are skipped, not kept (CVE-2026-111115). Byte
 * buffers are slices, not copies.
 */
final class BoundedReader implements Readable {
    /** A fetch of 100,000 partitions has about 700,000 fields. */
    static final int FIELDS_MAX = 1_000_000;

    private final ByteBuffer buffer;
    private boolean hasHint;
    private int fieldsLeft = FIELDS_MAX;

    BoundedReader(ByteBuffer buffer) {
        this.buffer = buffer;
    }

    /** The number of fields read so far, a measure of the objects that were created. */
    int fields() {
        return FIELDS_MAX - fieldsLeft;
    }

    @Override
    public byte readByte() {
        return countField(1).get();
    }

    @Override
    public short readShort() {
        return countField(2).getShort();
    }

    @Override
    public int readInt() {
        return countField(4).getInt();
    }

    @Override
    public long readLong() {
        return countField(8).getLong();
    }

    @Override
    public double readDouble() {
        return countField(8).getDouble();
    }

    @Override
    public byte[] readArray(int length) {
        countField(length);
        byte[] bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }

    @Override
    public int readUnsignedVarint() {
        return ByteUtils.readUnsignedVarint(countField(1));
    }

    @Override
    public ByteBuffer readByteBuffer(int length) {
        countField(length);
        ByteBuffer slice = buffer.slice(buffer.position(), length);
        buffer.position(buffer.position() + length);
        return slice;
    }

    @Override
    public int readVarint() {
        return ByteUtils.readVarint(countField(1));
    }

    @Override
    public long readVarlong() {
        return ByteUtils.readVarlong(countField(1));
    }

    /**
     * The generated readers use this only to check the number of elements in an array. Each element has at least one
     * field and one byte.
     */
    @Override
    public int remaining() {
        return Math.min(buffer.remaining(), fieldsLeft);
    }

    @Override
    public Readable slice() {
        throw new UnsupportedOperationException("slices of a request are not supported");
    }

    /** Keeps one field of one byte at most, the {@link LastDeliveryHint}. */
    @Override
    public @Nullable List<RawTaggedField> readUnknownTaggedField(
            @Nullable List<RawTaggedField> fields, int tag, int size) {
        countField(size);
        if (tag == LastDeliveryHint.TAG && size == 1 && !hasHint) {
            hasHint = true;
            return List.of(new RawTaggedField(tag, new byte[] {buffer.get()}));
        }
        buffer.position(buffer.position() + size);
        return fields;
    }

    private ByteBuffer countField(int bytes) {
        if (bytes < 0 || bytes > buffer.remaining()) {
            throw new BadRequestException("length=" + bytes + " beyond remaining=" + buffer.remaining());
        }
        if (--fieldsLeft < 0) {
            throw new BadRequestException("more fields than limit=" + FIELDS_MAX);
        }
        return buffer;
    }
}
