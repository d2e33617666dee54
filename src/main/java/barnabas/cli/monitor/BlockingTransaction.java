package barnabas.cli.monitor;

import barnabas.cli.common.PartitionName;
import barnabas.events.Durations;
import barnabas.events.Printable;
import barnabas.input.ShellWords;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/** Names the transaction for which the readers of a partition wait. */
final class BlockingTransaction {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private BlockingTransaction() {}

    /**
     * Sentences for the user; empty if no reader waits.
     *
     * @param partition the response of {@code /api/topics/TOPIC/partitions/N/transactions}
     */
    static String text(PartitionName target, JsonNode partition, long nowMs, ZoneId zone) {
        JsonNode open = partition.path("transactions");
        long offset = partition.path("lastStableOffset").asLong();
        if (open.isEmpty() || offset >= partition.path("highWatermark").asLong()) {
            return "";
        }
        String more = open.size() == 1 ? "" : " Transactions open after it: " + (open.size() - 1) + ".";
        return Printable.of("Consumers with read_committed wait at offset " + offset + " for "
                        + describe(target, open.path(0), nowMs, zone) + more)
                + "\n";
    }

    private static String describe(PartitionName target, JsonNode open, long nowMs, ZoneId zone) {
        String id = open.path("id").asText(null);
        String producer = "producer " + open.path("producerId").asLong();
        if (id != null) {
            String client = open.path("client").asText("");
            return "transaction '" + id + "' of " + (client.isEmpty() ? producer : "client " + client)
                    + ", which began " + since(open.path("startedMs").asLong(), nowMs, zone)
                    + (open.path("twoPhaseCommit").asBoolean()
                            ? ". It waits for the external coordinator of a two-phase commit. If that is lost, find out"
                                    + " what it has decided before you end the transaction with"
                                    + " `barnabas transaction abort " + ShellWords.last(id) + "`."
                            : ". `barnabas transaction abort " + ShellWords.last(id) + "` ends it.");
        }
        return "a transaction of " + producer
                + (open.path("hanging").asBoolean()
                        ? " that no coordinator knows. Its last record is from "
                                + since(open.path("lastWriteMs").asLong(), nowMs, zone)
                                + ". The brokers abort it within half an hour (transactions.repair). `kafka-transactions"
                                + " abort --topic " + ShellWords.quoted(target.topic()) + " --partition "
                                + target.partition()
                                + " --start-offset " + open.path("firstOffset").asLong() + "` ends it now."
                        : ". Its coordinator cannot be asked, or this user may not see it.");
    }

    private static String since(long ms, long nowMs, ZoneId zone) {
        return TIME.format(Instant.ofEpochMilli(ms).atZone(zone)) + ", " + Durations.rounded(Math.max(0, nowMs - ms))
                + " ago";
    }
}
