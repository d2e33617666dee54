/** Starts and ends the processes of brokers, for the test kit and for the tests of Barnabas. It is no public API. */
@NullMarked
package barnabas.testkit.process;

import org.jspecify.annotations.NullMarked;
