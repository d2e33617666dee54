/**
 * {@code barnabas mirror}: the commands that copy the topics of another cluster.
 */
@NullMarked
package barnabas.cli.mirror;

import org.jspecify.annotations.NullMarked;
