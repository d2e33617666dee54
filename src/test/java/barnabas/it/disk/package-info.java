/**
 * Disks for tests with real brokers: a file system whose power can be cut, and single files that fail. {@code kill -9}
 * is no power cut, because the page cache survives it.
 *
 * <p>{@code Machine} gives a broker an ext4 file system on a loop device, and drops all that was not flushed. Through
 * {@code LD_PRELOAD}, it also gives the broker a new boot id, and makes the writes or flushes of single files fail.
 * These tests need root, loop devices and {@code gcc}, and are skipped with the reason otherwise. A {@code sync} by
 * another program can fail them, because the replay then has nothing to restore.
 *
 * <p>{@code PowerCutIT}, {@code FlushLogFaultsIT}, {@code FlushLogDamageIT} and {@code RecoverIT} use them.
 */
package barnabas.it.disk;
