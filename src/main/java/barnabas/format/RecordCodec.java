package barnabas.format;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Converts between JSON and the bytes of a key or a value, for one schema. Each method throws an {@link UnfitRecordException}. */
interface RecordCodec {
    /** Why the bytes are refused when they end too early. */
    String TOO_SHORT = "it ends too early";

    /**
     * Writes the JSON of a payload.
     *
     * @param indexes begins with what follows the schema's id: Protobuf's indexes of the message. Unless the id is in a header,
     *     this is the same buffer as the payload
     * @param json writes to a {@link LimitedText}, and fails if the result gets too large or too deep
     */
    void decode(ByteBuffer indexes, ByteBuffer payload, JsonGenerator json) throws IOException;

    /**
     * Writes all that follows the schema's id.
     *
     * @param message for Protobuf the name of the message, or null for the first one
     */
    void encode(ExactJson json, @Nullable String message, OutputStream bytes) throws IOException;
}
