package barnabas.client.consume;

import barnabas.client.net.Loop;
import barnabas.client.net.RequestFailure;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the offsets at which a consumer begins to read its partitions. After a change of the leader, it checks whether
 * the log was truncated (KIP-320).
 */
final class Positions {
    /** The owner of the partitions. */
    interface Owner {
        /** Null if the partition is no longer read. */
        @Nullable PartitionFetch fetch(TopicPartition partition);

        /** The starting offset is known. */
        void onLocated(PartitionFetch fetch);

        /** The leader has returned an error. */
        void onError(PartitionFetch fetch, Errors error, String what);

        /** The leader is unknown or cannot be reached. */
        void onLeaderless(PartitionFetch fetch);

        void onLost(PartitionFetch fetch, String message, Throwable cause);

        /** Called after each result. */
        void onSettled();
    }

    private static final Logger LOG = LoggerFactory.getLogger("barnabas.client");

    private final Loop loop;
    private final Locator locator;
    private final ConsumeOptions.Reset reset;
    private final ConsumeOptions.Jumps jumps;
    private final Owner owner;

    Positions(Loop loop, Locator locator, ConsumeOptions options, Owner owner) {
        this.loop = loop;
        this.locator = locator;
        this.reset = options.reset();
        this.jumps = options.jumps();
        this.owner = owner;
    }

    /** Sends requests for all partitions that must be located or validated and have no request in progress. */
    void sendRequests(Collection<PartitionFetch> fetches) {
        Map<TopicPartition, Long> locate = new HashMap<>();
        Map<TopicPartition, Integer> validate = new HashMap<>();
        for (PartitionFetch fetch : fetches) {
            if (fetch.hasPendingRequest() || fetch.notBeforeMs() > loop.nowMs()) {
                continue;
            }
            if (fetch.phase() == PartitionFetch.Phase.VALIDATING) {
                validate.put(fetch.partition(), fetch.lastEpoch());
            } else if (fetch.phase() == PartitionFetch.Phase.LOCATING) {
                locate(fetch, locate);
            }
        }
        if (!locate.isEmpty()) {
            locator.offsets(locate, new Locating(beginRequests(locate.keySet())));
        }
        if (!validate.isEmpty()) {
            locator.epochEnds(validate, new Validating(beginRequests(validate.keySet())));
        }
    }

    private void locate(PartitionFetch fetch, Map<TopicPartition, Long> asked) {
        if (fetch.start() instanceof Start.AtTime at) {
            asked.put(fetch.partition(), at.timestamp());
        } else if (reset == ConsumeOptions.Reset.NONE) {
            String message =
                    "partition=" + fetch.partition() + " has no offset to start from, and auto.offset.reset=none";
            owner.onLost(fetch, message, new NoOffsetForPartitionException(fetch.partition()));
        } else {
            boolean earliest = reset == ConsumeOptions.Reset.EARLIEST
                    || (reset == ConsumeOptions.Reset.NOT_SET && fetch.offset() >= 0);
            asked.put(fetch.partition(), earliest ? Locator.EARLIEST : Locator.LATEST);
        }
    }

    private Map<TopicPartition, Integer> beginRequests(Set<TopicPartition> asked) {
        Map<TopicPartition, Integer> tickets = new HashMap<>();
        for (TopicPartition partition : List.copyOf(asked)) {
            PartitionFetch fetch = owner.fetch(partition);
            if (fetch != null) {
                tickets.put(partition, fetch.beginRequest());
            }
        }
        return tickets;
    }

    private void continueAt(PartitionFetch fetch, long offset, int epoch) {
        long former = fetch.offset();
        fetch.readFrom(offset, epoch);
        if (former >= 0 && former != offset) {
            LOG.warn(
                    "partition={} does not have offset={} any more, so the consumer continues at offset={}",
                    fetch.partition(),
                    former,
                    offset);
            jumps.onJump(fetch.partition(), former, offset);
        }
    }

    /** Receives responses, and ignores those that are not expected any more. */
    private abstract class ResponseListener implements Locator.Listener {
        private final Map<TopicPartition, Integer> tickets;

        ResponseListener(Map<TopicPartition, Integer> tickets) {
            this.tickets = tickets;
        }

        private @Nullable PartitionFetch takeExpectedFetch(TopicPartition partition) {
            PartitionFetch fetch = owner.fetch(partition);
            return fetch != null && fetch.acceptResponse(tickets.getOrDefault(partition, -1)) ? fetch : null;
        }

        @Override
        public void found(TopicPartition partition, Locator.Found found) {
            PartitionFetch fetch = takeExpectedFetch(partition);
            if (fetch != null) {
                if (found.error() == Errors.NONE) {
                    found(fetch, found);
                } else {
                    owner.onError(fetch, found.error(), "did not return its offsets");
                }
                owner.onSettled();
            }
        }

        abstract void found(PartitionFetch fetch, Locator.Found found);

        @Override
        public void failed(TopicPartition partition, RequestFailure failure) {
            PartitionFetch fetch = takeExpectedFetch(partition);
            if (fetch != null) {
                owner.onLeaderless(fetch);
                owner.onSettled();
            }
        }
    }

    private final class Locating extends ResponseListener {
        Locating(Map<TopicPartition, Integer> tickets) {
            super(tickets);
        }

        @Override
        void found(PartitionFetch fetch, Locator.Found found) {
            if (found.offset() < 0) {
                fetch.locate(new Start.AtTime(Locator.LATEST)); // no record is that late
            } else {
                continueAt(fetch, found.offset(), -1);
                owner.onLocated(fetch);
            }
        }
    }

    private final class Validating extends ResponseListener {
        Validating(Map<TopicPartition, Integer> tickets) {
            super(tickets);
        }

        @Override
        void found(PartitionFetch fetch, Locator.Found found) {
            boolean known = found.offset() >= 0;
            if (known && found.leaderEpoch() >= fetch.lastEpoch() && found.offset() >= fetch.offset()) {
                fetch.onValidated();
            } else if (reset == ConsumeOptions.Reset.NONE) {
                String message = "partition=" + fetch.partition() + " was truncated below offset=" + fetch.offset()
                        + (known ? " to offset=" + found.offset() : "");
                Map<TopicPartition, Long> read = Map.of(fetch.partition(), fetch.offset());
                owner.onLost(fetch, message, new LogTruncationException(message, read, Map.of()));
            } else if (known) {
                continueAt(fetch, Math.min(fetch.offset(), found.offset()), found.leaderEpoch());
            } else {
                fetch.locate(new Start.ByPolicy());
            }
        }
    }
}
