package barnabas.config;

import java.time.Duration;

/**
 * The effective settings of a topic, from its own values and the defaults of the cluster and the node. Bytes,
 * milliseconds and counts have the meaning of Kafka's topic configs of the same names. -1 means no limit where it does
 * in Kafka.
 */
public record TopicSettings(
        Cleanup cleanup,
        Flush flush,
        TimestampType timestampType,
        long timestampBeforeMaxMs,
        long timestampAfterMaxMs,
        int maxMessageBytes,
        int maxDecompressedMessageBytes,
        int minInsyncReplicas,
        int segmentBytes,
        Duration segmentAge,
        int indexIntervalBytes,
        long retentionBytes,
        long retentionMs,
        Compaction compaction,
        Compression compression,
        Tiering tiering) {
    /** Kafka's default of {@code max.decompressed.message.bytes}: the longest array. */
    public static final int ANY_RECORD_BYTES = Integer.MAX_VALUE - 8;

    /**
     * Whether closed segments are copied into the store, and how much the brokers keep then.
     *
     * @param localRetentionBytes negative if only the topic's retention limits the size
     * @param localRetentionMs negative if only the topic's retention limits the age
     */
    public record Tiering(Mode mode, long localRetentionBytes, long localRetentionMs) {
        public static final Tiering OFF = keepingAll(Mode.OFF);

        /** What a topic does with the store (rule U20). */
        public enum Mode {
            OFF,
            COPYING,
            /** {@code remote.log.copy.disable}: no more uploads. */
            READ_ONLY,
            /** Off with {@code remote.log.delete.on.disable}: the records that are only in the store are deleted. */
            SWITCHED_OFF
        }

        /** Without a local retention. */
        public static Tiering keepingAll(Mode mode) {
            return new Tiering(mode, -1, -1);
        }

        public boolean enabled() {
            return mode == Mode.COPYING || mode == Mode.READ_ONLY;
        }
    }

    /**
     * How batches are compressed in the log.
     *
     * @param type the value of {@code compression.type}
     * @param level level of the codec, 0 if it has none
     */
    public record Compression(String type, int level) {
        /** Batches are stored as the producer has compressed them. */
        public static final Compression PRODUCER = new Compression("producer", 0);

        public boolean isProducers() {
            return type.equals(PRODUCER.type());
        }
    }

    /**
     * How a topic with {@code compact} in its cleanup.policy is compacted. The values have the meaning of Kafka's topic
     * configs of the same names.
     */
    public record Compaction(
            double minCleanableDirtyRatio, long minCompactionLagMs, long maxCompactionLagMs, long deleteRetentionMs) {
        /** Kafka's defaults. */
        public static final Compaction DEFAULT = new Compaction(0.5, 0, Long.MAX_VALUE, 86_400_000);
    }

    /** {@code cleanup.policy}. {@code NONE}, the empty list, keeps everything for ever. */
    public enum Cleanup {
        NONE,
        DELETE,
        COMPACT,
        COMPACT_AND_DELETE;

        public boolean compacts() {
            return this == COMPACT || this == COMPACT_AND_DELETE;
        }

        public boolean deletes() {
            return this == DELETE || this == COMPACT_AND_DELETE;
        }
    }

    /**
     * {@code barnabas.flush}: whether a batch is flushed before it is acknowledged, or the operating system decides
     * when to flush it.
     */
    public enum Flush {
        ACKED,
        OS
    }

    /** {@code message.timestamp.type}. */
    public enum TimestampType {
        CREATE_TIME,
        LOG_APPEND_TIME
    }
}
