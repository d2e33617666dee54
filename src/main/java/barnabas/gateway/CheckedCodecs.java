package barnabas.gateway;

import barnabas.records.BatchHeader;
import barnabas.records.BatchValidator;
import barnabas.records.Verdict;
import java.nio.ByteBuffer;

/**
 * The compression codecs with which a connection has already produced a readable batch. A client that compresses
 * incorrectly does so from its first batch on, and such a batch would stop every consumer. Decompressing each batch
 * would cost more than storing it, so only the first batch of each codec is checked. Thread-safe.
 */
public final class CheckedCodecs {
    private volatile int codecs;

    /** Decompresses the batch if it is the connection's first one with its codec. */
    public Verdict check(ByteBuffer records) {
        int start = records.position();
        int codec = records.remaining() < BatchHeader.SIZE
                ? 0
                : BatchHeader.read(records, start).codec();
        if (codec == 0 || (codecs & 1 << codec) != 0) {
            return Verdict.OK;
        }
        Verdict verdict = BatchValidator.validateReadable(records);
        if (verdict.isOk()) {
            codecs |= 1 << codec;
        }
        return verdict;
    }
}
