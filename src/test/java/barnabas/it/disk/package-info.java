/**
 * Disks for tests with real brokers: a file system whose power can be cut, and single files that fail. {@code kill -9}
 * is no power cut, because the page cache survives it.
 */
package barnabas.it.disk;
