package barnabas.management.schemas;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCodes;
import barnabas.broker.schema.RegistryApi;
import barnabas.format.RecordDecoder;
import barnabas.format.RecordEncoder;
import barnabas.format.UnfitRecordException;
import barnabas.management.http.Refusal;
import barnabas.schema.SchemaRefusal;
import org.jspecify.annotations.Nullable;

/** Decodes and encodes records for the management port, with the permissions of each request (rule R21). Thread-safe. */
public record RecordConversions(RegistryApi registry) {
    /** About a dozen readers can decode at once, and a parsed schema takes up to 30 times the memory of its text. */
    private static final RecordDecoder.Limits LIMITS = new RecordDecoder.Limits(
            Math.min(
                    RecordDecoder.Limits.DEFAULT.schemaBytes(),
                    Runtime.getRuntime().maxMemory() / 1024),
            (int) Math.min(
                    RecordDecoder.Limits.DEFAULT.jsonChars(),
                    Runtime.getRuntime().maxMemory() / 256));

    /** The check of one record against a JSON Schema can take a quarter of the smallest heap, for about a second. */
    private static final Object ONE_ENCODING = new Object();

    /** Use it on threads that may block. */
    public RecordDecoder decoderFor(HttpRequest request) {
        return new RecordDecoder(visibleTo(request), LIMITS, System::nanoTime);
    }

    /**
     * Encodes JSON with the latest schema of a subject. It blocks, and throws a {@link Refusal} that names the field of the
     * request.
     *
     * @param part "key" or "value"
     * @param message for Protobuf the name of the message, or null for the first one
     */
    public byte[] encode(HttpRequest request, String part, byte[] json, String subject, @Nullable String message) {
        try {
            RecordEncoder encoder = new RecordEncoder(visibleTo(request), subject, message, LIMITS);
            synchronized (ONE_ENCODING) {
                return encoder.encode(json);
            }
        } catch (SchemaRefusal refusal) {
            throw new Refusal(
                    StatusCodes.get(refusal.error().status()), String.valueOf(refusal.getMessage()), part + "Subject");
        } catch (UnfitRecordException unfit) {
            throw Refusal.badField(
                    part,
                    "The " + part + " cannot be encoded with the subject '" + subject + "': " + unfit.getMessage()
                            + ".");
        }
    }

    private VisibleSchemas visibleTo(HttpRequest request) {
        return new VisibleSchemas(registry, new SubjectAcls(request));
    }
}
