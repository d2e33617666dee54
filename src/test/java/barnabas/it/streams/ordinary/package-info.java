/**
 * The plainest programs that a user of Alpakka Kafka would write. Each method with {@link
 * barnabas.it.streams.ordinary.Case} is a test. {@code -Dstreams.case=REGEX} selects the cases in whose class or method
 * name it is found.
 */
package barnabas.it.streams.ordinary;
