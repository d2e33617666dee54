/** Share groups with unmodified clients and tools. Most tests run with Barnabas and with Apache Kafka. */
package barnabas.it.queue;
