/** Proxies that cut and delay connections, for the test kit and for the tests of Barnabas. It is no public API. */
@NullMarked
package barnabas.testkit.network;

import org.jspecify.annotations.NullMarked;
