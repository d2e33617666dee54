/**
 * Record batches in Kafka's format v2: reading and changing their headers, validating those of clients, creating them,
 * and reading their records. Only this package uses the record internals of {@code kafka-clients}. It uses no files,
 * sockets, actors or clocks. Rules such as L3 are those of {@code docs/internals/replication.md}.
 */
@NullMarked
package barnabas.records;

import org.jspecify.annotations.NullMarked;
