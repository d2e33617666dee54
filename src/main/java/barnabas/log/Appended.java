package barnabas.log;

/**
 * The result of an append. The batches are in the write cache or the page cache, and not flushed yet.
 *
 * @param baseOffset the log's end before the append
 * @param endOffset the log's end after the append
 * @param bytes the number of bytes written
 */
public record Appended(long baseOffset, long endOffset, int bytes) {}
