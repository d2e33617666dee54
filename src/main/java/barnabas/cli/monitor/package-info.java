/** The commands that show how a cluster is doing and why: {@code doctor}, {@code events}, {@code top}, {@code why}. */
@NullMarked
package barnabas.cli.monitor;

import org.jspecify.annotations.NullMarked;
