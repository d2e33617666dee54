package barnabas.server;

import barnabas.config.TopicSettings;
import barnabas.config.TopicSettings.Cleanup;
import barnabas.config.TopicSettings.Flush;
import barnabas.config.TopicSettings.TimestampType;
import java.time.Duration;

/**
 * The settings of the metadata log, whatever the defaults for topics are. It is always flushed, and its records are
 * kept until a snapshot replaces them (rule M8).
 */
final class MetadataLogSettings {
    private static final int MESSAGE_BYTES = 8 * 1024 * 1024;
    private static final int SEGMENT_BYTES = 16 * 1024 * 1024;
    private static final int INDEX_INTERVAL_BYTES = 4096;

    static final TopicSettings SETTINGS = new TopicSettings(
            Cleanup.DELETE,
            Flush.ACKED,
            TimestampType.CREATE_TIME,
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            MESSAGE_BYTES,
            TopicSettings.ANY_RECORD_BYTES,
            1,
            SEGMENT_BYTES,
            Duration.ofDays(365 * 100L),
            INDEX_INTERVAL_BYTES,
            -1,
            -1,
            TopicSettings.Compaction.DEFAULT,
            TopicSettings.Compression.PRODUCER,
            TopicSettings.Tiering.OFF);

    private MetadataLogSettings() {}
}
