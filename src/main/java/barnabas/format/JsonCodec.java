package barnabas.format;

import barnabas.schema.Analysis;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The records of a JSON Schema are JSON already. They are checked against the schema only when they are written. */
final class JsonCodec implements RecordCodec {
    private final Analysis.Resolved schema;
    private @Nullable JsonValidator validator;

    JsonCodec(Analysis.Resolved schema) {
        this.schema = schema;
    }

    @Override
    public void decode(ByteBuffer indexes, ByteBuffer payload, JsonGenerator json) throws IOException {
        InputStream bytes = new ByteArrayInputStream(
                payload.array(), payload.arrayOffset() + payload.position(), payload.remaining());
        JsonOutput.copy(new InputStreamReader(bytes, StandardCharsets.UTF_8.newDecoder()), json);
    }

    @Override
    public void encode(ExactJson json, @Nullable String message, OutputStream bytes) throws IOException {
        if (validator == null) {
            validator = new JsonValidator(JsonDocuments.of(schema));
        }
        validator.requireFit(json);
        try (JsonGenerator compact = JsonOutput.generator(new OutputStreamWriter(bytes, StandardCharsets.UTF_8))) {
            JsonOutput.copy(json.parser(), compact);
        }
    }
}
