/**
 * What a log knows of its idempotent and transactional producers, and the checkpoint that keeps this across a restart.
 */
@NullMarked
package barnabas.log.producer;

import org.jspecify.annotations.NullMarked;
