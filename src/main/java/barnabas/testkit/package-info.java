/**
 * Brokers for the tests of applications: {@link barnabas.testkit.BarnabasExtension} with JUnit, and {@link
 * barnabas.testkit.BarnabasCluster} without it. The public types of this package are the API of the jar {@code
 * barnabas-testkit}; those of the packages below it are not.
 *
 * <p>Each broker runs in a process of its own, and this code needs only the JDK. So a test can have any version of Akka,
 * Scala and kafka-clients.
 */
@NullMarked
package barnabas.testkit;

import org.jspecify.annotations.NullMarked;
