/** Tests of mirrors with real brokers. The sources are Apache Kafka, Barnabas and a mock. */
package barnabas.it.mirror;
