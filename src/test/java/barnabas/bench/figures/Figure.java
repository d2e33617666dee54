package barnabas.bench.figures;

/** The figures that a trial may measure, with their units, and whether higher values are better. */
public enum Figure {
    THROUGHPUT("throughput", "MB/s", true),
    /** The CPU time of all brokers from {@code /proc/PID/stat}, for 10^9 bytes of records. */
    CPU_PER_GB("broker CPU", "CPU-s/GB", false),
    /** The same for each record that is written and read, or confirmed in a share group. */
    CPU_PER_RECORD("broker CPU", "µs/record", false),
    TRANSACTIONS("transactions", "/s", true),
    RECORDS("records", "/s", true),
    /** The speed with transactions, divided by the speed without them. */
    WITH_TRANSACTIONS("speed with transactions beside that without", "", true),
    /** The speed with order per key, divided by the speed without it. */
    WITH_ORDER("speed with order beside that without", "", true),
    /** The longest time between two confirmations. */
    GAP("longest gap", "ms", false),
    /** The longest time that a record waits for its acknowledgement. */
    LONGEST_WAIT("longest wait", "ms", false),
    /** From the kill of a leader until the next one delivers delayed records. */
    REBUILT("kill to first delayed record", "ms", false),
    P50("p50", "ms", false),
    P99("p99", "ms", false),
    P999("p99.9", "ms", false),
    FIRST_ACK("start to first ack", "ms", false),
    /** From the start of processes that have earlier data to the first acknowledgement. */
    RESTART("restart to first ack", "ms", false),
    /** The CPU time of all brokers until the first acknowledgement. */
    START_CPU("CPU of the start", "CPU-s", false),
    RESIDENT("resident memory", "MB", false),
    THREADS("threads", "", false),
    IDLE_CPU("idle CPU", "% of a core", false),
    ALL_LED("created and all led", "ms", false),
    /** From creating the topics until each partition has acknowledged a record. */
    FIRST_ROUND("creation and first round", "ms", false),
    CALM_ROUND("calm round", "ms", false),
    ROUND_AFTER_KILL("round after a kill", "ms", false),
    ROUND_DURING_STOP("longest round during a planned stop", "ms", false),
    /** From the launch of a killed broker until all its replicas are in sync. */
    IN_SYNC("restart until all is in sync", "ms", false),
    /** Full TLS handshakes with certificates on both sides, for each second of the brokers' CPU time. */
    HANDSHAKES("handshakes", "/CPU-s", true),
    /** Objects on the heap after a collection. */
    CONNECTION_MEMORY("heap for each connection", "KB", false),
    PARTITION_MEMORY("resident memory for each partition", "KB", false),
    /** The highest resident memory during the trial (VmHWM), of all brokers together. */
    PEAK("peak memory", "MB", false),
    /** Allocated by threads that ran until the end of the trial, for 10^9 bytes of records. */
    ALLOCATED("allocated", "MB/GB", false),
    /** The blocks on the disks of all brokers, for each byte of records. */
    DISK("disk", "B/B", false),
    /**
     * How the CPU time grows with the number of things, see {@link Slope}. 1 means that twice as many cost twice as
     * much.
     */
    EXPONENT("exponent of the cost", "", false),
    /** The same for the CPU time while they are idle. */
    IDLE_EXPONENT("exponent of the idle cost", "", false),
    /** The CPU use of other programs. Above a few hundredths of a core, the trial is not reliable. */
    FOREIGN_CPU("taken by others", "cores", false);

    private final String label;
    private final String unit;
    private final boolean moreIsBetter;

    Figure(String label, String unit, boolean moreIsBetter) {
        this.label = label;
        this.unit = unit;
        this.moreIsBetter = moreIsBetter;
    }

    public String label() {
        return label;
    }

    /** Empty for plain numbers. */
    public String unit() {
        return unit;
    }

    public boolean moreIsBetter() {
        return moreIsBetter;
    }

    /** Whether the first is at least as good as the second. */
    public boolean reaches(double value, double goal) {
        return moreIsBetter ? value >= goal : value <= goal;
    }
}
