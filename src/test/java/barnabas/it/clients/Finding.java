package barnabas.it.clients;

import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What can go wrong for a producer or a consumer. */
enum Finding {
    /** An acknowledged record is not in the topic. */
    LOST,
    DUPLICATED,
    /** A partition has a producer's records in another order than they were sent. */
    REORDERED,
    /** The producer has reported an error to its application. */
    FAILED,
    /** A record has no result, or the consumer has not read one, when the time is over. */
    STALLED;

    /**
     * @param sent the producer's values in their order, as far as they belong into the topic
     * @param partitions the values of all producers in each partition
     */
    static Set<Finding> ofProducer(
            List<String> sent, Set<String> acked, Set<String> failed, Collection<List<String>> partitions) {
        Set<Finding> findings = EnumSet.noneOf(Finding.class);
        Set<String> stored = new HashSet<>();
        for (List<String> partition : partitions) {
            int last = -1;
            for (String value : partition.stream().filter(sent::contains).toList()) {
                if (!stored.add(value)) {
                    findings.add(DUPLICATED);
                } else if (sent.indexOf(value) < last) {
                    findings.add(REORDERED);
                }
                last = Math.max(last, sent.indexOf(value));
            }
        }
        for (String value : sent) {
            if (failed.contains(value)) {
                findings.add(FAILED);
            } else if (!acked.contains(value)) {
                findings.add(STALLED);
            } else if (!stored.contains(value)) {
                findings.add(LOST);
            }
        }
        return findings;
    }
}
