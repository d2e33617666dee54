package barnabas.management.metrics;

import barnabas.log.flush.FlushCounters;
import barnabas.log.flush.FlushCounters.OwnFlush;

/** Metrics on how this broker writes and flushes its logs. */
record DiskMetrics(FlushCounters flushes) {
    void add(Families families) {
        families.counter(
                "barnabas_flush_log_frames",
                "Flushes of the flush log, each for any number of partitions.",
                flushes.frames());
        families.counter("barnabas_flush_log_bytes", "Bytes written to the flush log.", flushes.bytes());
        families.gauge(
                "barnabas_write_cache_bytes",
                "Bytes that are appended, but not written to their segments yet.",
                flushes.cachedBytes());
        for (OwnFlush reason : OwnFlush.values()) {
            families.counter(
                    "barnabas_own_flushes",
                    "Times that a partition had to flush its own files before it could acknowledge records.",
                    flushes.ownFlushes(reason),
                    "reason",
                    reason.label());
        }
        families.gauge(
                "barnabas_append_seconds_max",
                "Longest time since the start that the journal took for an append, including all waits.",
                flushes.longestAppend().toNanos() / 1e9);
    }
}
