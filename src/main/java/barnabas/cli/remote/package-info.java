/** The commands that read the store of tiered topics themselves, so they work without a cluster. */
@NullMarked
package barnabas.cli.remote;

import org.jspecify.annotations.NullMarked;
