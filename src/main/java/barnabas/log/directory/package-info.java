/**
 * The data directory of a broker: whose it is, where each partition's folder lies, the addresses of other brokers, and
 * {@code state.log} with the epoch and vote of each replica.
 */
@NullMarked
package barnabas.log.directory;

import org.jspecify.annotations.NullMarked;
