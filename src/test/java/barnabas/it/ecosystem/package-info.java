/**
 * Unmodified programs of the Kafka ecosystem with three brokers, one of which is killed while the program works.
 *
 * <p>The stage {@code ecosystem} runs unmodified programs such as rsyslog, Kafka Connect and kafkajs while a broker is
 * killed. It installs them from Maven Central, npm, Debian and, with {@code micromamba}, conda-forge, and skips a test
 * if this machine cannot do that. {@code mvn verify -Pecosystem -Dit.test=FlinkIT} runs one of them. To add a program,
 * list its packages in a folder of {@code src/test/ecosystem}. The script {@code install} there explains how.
 */
package barnabas.it.ecosystem;
