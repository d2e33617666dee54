package barnabas.it.cluster.history;

/** What readers report about one topic. */
public interface ReadHistory {
    /** Sets the next offset of a reader. By default, a reader begins at the start of the log. */
    void positioned(String reader, int partition, long offset);

    /**
     * A reader got a record.
     *
     * @param epoch the epoch of the leader that accepted the record
     */
    void read(String reader, int partition, long offset, int epoch, byte[] value);

    /** A reader has polled. Call this after {@link #read} for each record. */
    void polled(String reader, int partition, long nowMs);

    /** The reader's next offset was reported as out of range or as truncated. It continues at the start of the log. */
    void outOfRange(String reader, int partition, long position);
}
