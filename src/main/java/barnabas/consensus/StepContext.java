package barnabas.consensus;

/**
 * The time, a random number and the state of the links and the disk, which accompany each input. They are arguments, so
 * that tests control them.
 *
 * @param nowMs the broker's monotonic clock. It can jump ahead after a pause, but never goes back
 * @param random any random number, so that replicas do not act at the same time (rule T5)
 * @param diskAnswers how many flushes and stores have ended for all replicas of this broker. While this number rises
 *     quickly, the disk is busy and does not hang (rule T1)
 */
public record StepContext(long nowMs, long random, Links links, long diskAnswers) {}
