package barnabas.format;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonStreamContext;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/**
 * Reads one Avro record, and writes its JSON as it goes. Avro's own reader believes each length in the record, and has no
 * limit for its depth (rule R21). Here each value adds to the JSON, whose generator has the limits.
 */
final class AvroToJson {
    private final ByteArrayInputStream rest;
    private final BinaryDecoder avro;
    private final JsonGenerator json;

    AvroToJson(ByteBuffer record, JsonGenerator json) {
        this.rest =
                new ByteArrayInputStream(record.array(), record.arrayOffset() + record.position(), record.remaining());
        this.avro = DecoderFactory.get().directBinaryDecoder(rest, null);
        this.json = json;
    }

    void convertAll(Schema type) throws IOException {
        try {
            if (type.getType() == Schema.Type.BYTES) {
                bytes(type, rest.readAllBytes());
            } else {
                convert(type);
            }
        } catch (EOFException tooShort) {
            throw new UnfitRecordException(RecordCodec.TOO_SHORT);
        }
        if (rest.available() > 0) {
            throw new UnfitRecordException(rest.available() + " bytes are left at its end");
        }
    }

    private void convert(Schema type) throws IOException {
        switch (type.getType()) {
            case NULL -> json.writeNull();
            case BOOLEAN -> json.writeBoolean(readBoolean());
            case INT -> integer(type, avro.readInt());
            case LONG -> integer(type, avro.readLong());
            case FLOAT -> json.writeNumber(avro.readFloat());
            case DOUBLE -> json.writeNumber(avro.readDouble());
            case STRING -> json.writeString(readString());
            case BYTES -> bytes(type, readBytes(avro.readLong()));
            case FIXED -> bytes(type, readBytes(type.getFixedSize()));
            case ENUM -> json.writeString(choose(type.getEnumSymbols(), "symbol"));
            case UNION -> union(type);
            case RECORD -> record(type);
            case ARRAY -> array(type);
            case MAP -> map(type);
        }
    }

    private void integer(Schema type, long value) throws IOException {
        if (AvroLogicalTypes.isTime(type)) {
            json.writeString(AvroLogicalTypes.printTime(type, value));
        } else {
            json.writeNumber(value);
        }
    }

    /** As in Avro's own JSON, each byte is one character. */
    private void bytes(Schema type, byte[] bytes) throws IOException {
        if (AvroLogicalTypes.isDecimal(type)) {
            json.writeNumber(AvroLogicalTypes.readDecimal(type, bytes).toPlainString());
        } else {
            json.writeString(new String(bytes, StandardCharsets.ISO_8859_1));
        }
    }

    private void union(Schema type) throws IOException {
        Schema branch = choose(type.getTypes(), "branch");
        if (branch.getType() == Schema.Type.NULL || !AvroCodec.namesItsBranch(type)) {
            convert(branch);
        } else {
            json.writeStartObject();
            json.writeFieldName(branch.getFullName());
            convert(branch);
            json.writeEndObject();
        }
    }

    private void record(Schema type) throws IOException {
        json.writeStartObject();
        for (Schema.Field field : type.getFields()) {
            json.writeFieldName(field.name());
            convert(field.schema());
        }
        json.writeEndObject();
    }

    private void array(Schema type) throws IOException {
        json.writeStartArray();
        for (long left = readCount(); left > 0; left = left > 1 ? left - 1 : readCount()) {
            convert(type.getElementType());
        }
        json.writeEndArray();
    }

    private void map(Schema type) throws IOException {
        json.writeStartObject();
        for (long left = readCount(); left > 0; left = left > 1 ? left - 1 : readCount()) {
            json.writeFieldName(readString());
            convert(type.getValueType());
        }
        json.writeEndObject();
    }

    /** The items of the next block. A negative count is followed by the size of the block. */
    private long readCount() throws IOException {
        long count = avro.readLong();
        if (count < 0) {
            avro.readLong();
        }
        return Math.abs(count);
    }

    private <T> T choose(List<T> choices, String kind) throws IOException {
        int index = avro.readInt();
        if (index < 0 || index >= choices.size()) {
            throw unfit("has the " + kind + " number " + index + " of " + choices.size());
        }
        return choices.get(index);
    }

    /** Java's library takes any other byte for false, and Python's for true. */
    private boolean readBoolean() throws IOException {
        byte stored = readBytes(1)[0];
        if (stored != 0 && stored != 1) {
            throw unfit("has a boolean that is neither 0 nor 1");
        }
        return stored == 1;
    }

    private String readString() throws IOException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(readBytes(avro.readLong())))
                    .toString();
        } catch (CharacterCodingException noText) {
            throw unfit("has a string that is not UTF-8");
        }
    }

    /** The generator has not counted the item that is being read. */
    private UnfitRecordException unfit(String fault) {
        JsonStreamContext place = json.getOutputContext();
        return FieldPath.of(place.inArray() ? place.getParent() : place).fault(fault);
    }

    private byte[] readBytes(long length) throws IOException {
        if (length < 0 || length > rest.available()) {
            throw new EOFException();
        }
        return rest.readNBytes((int) length);
    }
}
