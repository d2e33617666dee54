package barnabas.format;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The records of a JSON Schema are JSON already. They are checked against the schema only when they are written. */
final class JsonCodec implements RecordCodec {
    private final JsonDocuments documents;
    private @Nullable JsonValidator validator;

    JsonCodec(JsonDocuments documents) {
        this.documents = documents;
    }

    @Override
    public void decode(ByteBuffer indexes, ByteBuffer payload, JsonGenerator json) throws IOException {
        InputStream bytes = new ByteArrayInputStream(
                payload.array(), payload.arrayOffset() + payload.position(), payload.remaining());
        JsonOutput.copy(new InputStreamReader(bytes, StandardCharsets.UTF_8), json);
    }

    @Override
    public void encode(JsonNode json, @Nullable String message, OutputStream bytes) throws IOException {
        if (validator == null) {
            validator = new JsonValidator(documents);
        }
        validator.requireFit(json);
        bytes.write(json.toString().getBytes(StandardCharsets.UTF_8));
    }
}
