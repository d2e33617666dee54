package barnabas.management.transactions;

import barnabas.management.http.NameSearch;
import barnabas.management.http.Parameters;
import barnabas.management.http.Refusal;
import barnabas.model.TopicPartition;
import barnabas.transaction.TransactionView;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which transactional ids a list contains.
 *
 * @param contains a text that the ids must contain
 * @param open whether only those with an open transaction are listed
 * @param olderThanMs how long a transaction must have been open at least; 0 for any
 * @param topic a topic in which the transaction must be open; null for any
 * @param partition a partition of the topic; -1 for any
 */
record TransactionFilter(
        String contains,
        boolean open,
        long olderThanMs,
        @Nullable String topic,
        int partition) {
    /** The open transactions of one partition. */
    static TransactionFilter openIn(String topic, int partition) {
        return new TransactionFilter("", true, 0, topic, partition);
    }

    /** @throws Refusal if a parameter is wrong */
    static TransactionFilter parse(Map<String, String> parameters) {
        String topic = parameters.get("topic");
        int partition = (int) Parameters.number(parameters, "partition", 0, Integer.MAX_VALUE, -1);
        if (partition >= 0 && topic == null) {
            throw Refusal.badRequest("The parameter partition needs the parameter topic.");
        }
        return new TransactionFilter(
                parameters.getOrDefault("contains", ""),
                Parameters.isTrue(parameters, "open"),
                Parameters.number(parameters, "olderThanMs", 0, Long.MAX_VALUE, 0),
                topic,
                partition);
    }

    boolean admits(TransactionView transaction, long nowMs) {
        boolean anyState = !open && olderThanMs == 0 && topic == null;
        return new NameSearch(contains).test(transaction.transactionalId())
                && (anyState || transaction.state().isOpen())
                && (olderThanMs == 0 || nowMs - transaction.state().startMs() >= olderThanMs)
                && (topic == null || transaction.partitions().stream().anyMatch(this::isChosen));
    }

    private boolean isChosen(TopicPartition open) {
        return open.topic().equals(topic) && (partition < 0 || open.partition() == partition);
    }
}
