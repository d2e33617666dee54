package barnabas.management.metrics;

import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** What the share partitions of this broker use of its limits (rules Q2, Q33). Neither supplier blocks. */
public record QueueUsage(IntSupplier sessions, LongSupplier memoryBytes) {}
