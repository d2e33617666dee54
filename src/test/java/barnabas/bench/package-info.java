/**
 * Compares Barnabas with Apache Kafka in one run on one machine: {@code mvn -Pbench verify -Drow=NAME}. {@link
 * barnabas.bench.Rows} lists what is measured, {@link barnabas.bench.Compare} is the program, and {@code
 * docs/internals/benchmarks.md} describes the method.
 */
package barnabas.bench;
