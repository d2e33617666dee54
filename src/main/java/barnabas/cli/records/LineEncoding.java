package barnabas.cli.records;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ConnectionOptions;
import barnabas.cli.schema.SchemasOption;
import barnabas.events.Printable;
import barnabas.format.RecordDecoder;
import barnabas.format.RecordEncoder;
import barnabas.format.SchemaSource;
import barnabas.format.UnfitRecordException;
import barnabas.schema.SchemaRefusal;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which {@code barnabas produce} encodes lines of JSON with the schemas of a registry. */
final class LineEncoding {
    /** Encodes one line, or throws an {@link UnfitLineException}. */
    interface Encoder extends UnaryOperator<KeyedLine> {}

    /** Its message is the end of a sentence that begins with the number of the line. */
    static final class UnfitLineException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private UnfitLineException(String fault) {
            super(fault, null, false, false);
        }
    }

    @Mixin
    private final SchemasOption schemas = new SchemasOption();

    @Option(
            names = "--subject",
            paramLabel = "SUBJECT",
            description =
                    "With --schemas: values are encoded with the latest schema of this subject. Default: TOPIC-value")
    private @Nullable String subject;

    @Option(
            names = "--message",
            paramLabel = "NAME",
            description = "The Protobuf message of the values. Default: the first one of the schema")
    private @Nullable String message;

    @Option(
            names = "--key-subject",
            paramLabel = "SUBJECT",
            description =
                    "With --schemas: keys are JSON too, and are encoded with this subject. Default: keys are sent byte for byte")
    private @Nullable String keySubject;

    @Option(
            names = "--key-message",
            paramLabel = "NAME",
            description = "The Protobuf message of the keys. Default: the first one of the schema")
    private @Nullable String keyMessage;

    /** Whether the values are JSON, which may have white space around it and blank lines between. */
    boolean readsJson() {
        return schemas.isGiven();
    }

    boolean readsJsonKeys() {
        return keySubject != null;
    }

    /** Reads the schemas, so that a wrong subject fails before any line is sent. */
    Encoder encoder(ConnectionOptions connection, String topic, boolean hasKeys) throws InterruptedException {
        if (keySubject == null ? keyMessage != null : !hasKeys) {
            throw CommandFailure.usage("--key-message needs --key-subject, and that needs --key-separator.");
        }
        Optional<SchemaSource> source = schemas.connect(connection);
        if (source.isEmpty()) {
            if (subject != null || message != null || keySubject != null) {
                throw CommandFailure.usage("A subject or a message needs the registry's address: add --schemas URL.");
            }
            return line -> line;
        }
        UnaryOperator<byte[]> values =
                encoderOf("value", source.get(), Objects.requireNonNullElse(subject, topic + "-value"), message);
        UnaryOperator<byte[]> keys =
                keySubject == null ? key -> key : encoderOf("key", source.get(), keySubject, keyMessage);
        return line -> new KeyedLine(line.key() == null ? null : keys.apply(line.key()), values.apply(line.value()));
    }

    private static UnaryOperator<byte[]> encoderOf(
            String part, SchemaSource source, String subject, @Nullable String message) {
        RecordEncoder encoder;
        try {
            encoder = new RecordEncoder(source, subject, message, RecordDecoder.Limits.DEFAULT);
        } catch (SchemaRefusal refusal) {
            throw CommandFailure.failed("The schema of the " + part + "s cannot be read. "
                    + Printable.of(String.valueOf(refusal.getMessage())));
        }
        return json -> {
            try {
                return encoder.encode(json);
            } catch (UnfitRecordException unfit) {
                throw new UnfitLineException(Printable.of("has a " + part + " that cannot be encoded with the subject '"
                        + subject + "': " + unfit.getMessage()));
            }
        };
    }
}
