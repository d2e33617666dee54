package barnabas.cli.records;

import barnabas.cli.common.Format;
import barnabas.cli.common.Terminal;
import barnabas.events.Printable;
import barnabas.format.DecodedRecord;
import barnabas.format.RecordDecoder;
import barnabas.management.messages.RecordJson;
import barnabas.management.messages.TransactionOutcome;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Writes records as lines. Blocks, and is used by one thread at a time. */
final class RecordPrinter implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int WARNINGS_MAX = 10;

    private final Terminal terminal;
    private final Format format;
    private final @Nullable RecordDecoder decoder;
    private final @Nullable TransactionOutcomes outcomes;
    private final OutputStream out;
    private long undecoded;

    /**
     * @param decoder null to leave records with schemas as they are
     * @param outcomes null to mark no record. It is closed with this
     */
    RecordPrinter(
            Terminal terminal, Format format, @Nullable RecordDecoder decoder, @Nullable TransactionOutcomes outcomes) {
        this.terminal = terminal;
        this.format = format;
        this.decoder = decoder;
        this.outcomes = outcomes;
        this.out = new BufferedOutputStream(terminal.out(), BUFFER_BYTES);
    }

    void print(ConsumerRecord<byte[], byte[]> record) throws IOException {
        DecodedRecord decoded = decoder == null ? DecodedRecord.NONE : decoder.decode(record);
        DecodedRecord.Part value = decoded.value();
        if (format == Format.JSON) {
            write(RecordJson.of(
                    record, decoded, outcomes == null ? TransactionOutcome.COMMITTED : outcomes.of(record)));
        } else if (value != null && value.json() != null) {
            write((value.json() + "\n").getBytes(StandardCharsets.UTF_8));
        } else {
            if (value != null) {
                warnOfUndecoded(record, String.valueOf(value.failure()));
            }
            // A record without a value (a tombstone) becomes an empty line. Only JSON distinguishes it from an empty
            // value.
            if (record.value() != null) {
                write(record.value());
            }
            out.write('\n');
        }
    }

    /** A terminal would carry out the escape sequences of whoever has written the record. */
    private void write(byte[] bytes) throws IOException {
        out.write(
                terminal.outIsTerminal()
                        ? Printable.withEscapes(new String(bytes, StandardCharsets.UTF_8))
                                .getBytes(StandardCharsets.UTF_8)
                        : bytes);
    }

    private void warnOfUndecoded(ConsumerRecord<byte[], byte[]> record, String failure) {
        if (++undecoded <= WARNINGS_MAX) {
            terminal.err()
                    .println("The value at " + record.topic() + "-" + record.partition() + "@" + record.offset()
                            + " is printed as it is stored. " + Printable.of(failure)
                            + (undecoded == WARNINGS_MAX
                                    ? " Further such values are only reported with --format json."
                                    : ""));
        }
    }

    /** Call this after the records that have arrived together. */
    void flush() throws IOException {
        out.flush();
        if (outcomes != null) {
            outcomes.beforeNextRecords();
        }
    }

    @Override
    public void close() {
        if (outcomes != null) {
            outcomes.close();
        }
    }
}
