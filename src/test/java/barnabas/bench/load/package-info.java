/**
 * Programs that produce load: Apache Kafka's tools, and programs on kafka-clients. Each runs in a process of its own,
 * unless it must stay warm between turns. Its output is parsed here.
 */
package barnabas.bench.load;
