package barnabas.records;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.record.internal.CompressionType;

/** The compression codecs of batches, by the names that a producer's {@code compression.type} has for them. */
public final class Codecs {
    public static final String NONE = CompressionType.NONE.name;

    private Codecs() {}

    /** Any compression wins over none, because a few compressed batches can have most of the records. */
    public static String prevailingIn(ByteBuffer batches) {
        Map<CompressionType, Long> bytes = new EnumMap<>(CompressionType.class);
        RecordBatches.forEachHeader(batches, (header, position) -> {
            if (header.isCompressed() && header.codec() <= CompressionType.ZSTD.id) {
                bytes.merge(CompressionType.forId(header.codec()), (long) header.sizeInBytes(), Long::sum);
            }
        });
        return bytes.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(most -> most.getKey().name)
                .orElse(NONE);
    }
}
