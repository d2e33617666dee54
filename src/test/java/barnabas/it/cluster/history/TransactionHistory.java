package barnabas.it.cluster.history;

import barnabas.it.cluster.history.Transaction.Input;
import barnabas.it.cluster.history.Transaction.Outcome;
import barnabas.it.cluster.history.Transaction.Write;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/**
 * The transactions of clients, and what consumers with {@code read_committed} got of them. It finds the anomalies of
 * {@link History}, and those of transactions. Transactions may interleave in a log, and a poll may return a part of
 * one: Kafka allows both. Thread-safe.
 */
public final class TransactionHistory {
    /** Markers and aborted values need any number of offsets. */
    private static final int ANY_GAP = Integer.MAX_VALUE / 2;

    private final Map<String, History> topics = new HashMap<>();
    private final List<Transaction> transactions = new ArrayList<>();
    private final Map<TopicPartition, Map<Value, Write>> writes = new HashMap<>();
    private final Map<TopicPartition, Long> committedOffsets = new HashMap<>();
    private final Findings findings = new Findings();
    private final int partitions;
    private boolean atTheEnd;

    /** Creates a history of topics with equal numbers of partitions. */
    public TransactionHistory(Set<String> topics, int partitions) {
        this.partitions = partitions;
        for (String topic : topics) {
            History history = new History(topic);
            for (int partition = 0; partition < partitions; partition++) {
                history.controlsBesides(partition, ANY_GAP);
            }
            this.topics.put(topic, history);
        }
    }

    public synchronized Transaction begin(String name) {
        Transaction transaction = new Transaction(name);
        transactions.add(transaction);
        return transaction;
    }

    /** Call this BEFORE the client gets the value. */
    public void sent(Transaction by, TopicPartition to, Value value) {
        sent(new Write(by, to, value, null));
    }

    /** The same for the output of an input whose offset is committed in this transaction. */
    public void copied(Transaction by, TopicPartition to, Value value, TopicPartition from, long offset) {
        sent(new Write(by, to, value, new Input(from, offset)));
    }

    private synchronized void sent(Write write) {
        write.by.writes.add(write);
        writes.computeIfAbsent(write.to, none -> new HashMap<>()).put(write.value, write);
        topics.get(write.to.topic()).sent(write.to.partition(), write.value);
    }

    /** A broker has accepted the value. It counts when the transaction is committed. */
    public synchronized void acked(TopicPartition to, Value value, long offset) {
        writes.get(to).get(value).offset = offset;
    }

    /** Call this BEFORE the client asks for the commit. */
    public synchronized void committing(Transaction transaction) {
        transaction.outcome = Outcome.COMMITTING;
    }

    public synchronized void committed(Transaction transaction) {
        transaction.outcome = Outcome.COMMITTED;
        for (Write write : transaction.writes) {
            topics.get(write.to.topic()).acked(write.to.partition(), write.value, write.offset);
        }
    }

    /** The transaction is not committed, and never will be. */
    public synchronized void aborted(Transaction transaction) {
        transaction.outcome = Outcome.ABORTED;
        for (Write write : transaction.writes) {
            if (write.read) {
                findings.add(Anomaly.ABORTED_READ, write + " before its transaction aborted: " + transaction);
            }
            topics.get(write.to.topic()).refused(write.to.partition(), write.value);
        }
    }

    /** The transaction may have been committed or not. */
    public synchronized void unknown(Transaction transaction) {
        transaction.outcome = Outcome.UNKNOWN;
        for (Write write : transaction.writes) {
            topics.get(write.to.topic()).unknown(write.to.partition(), write.value);
        }
    }

    /** A client got a value within a transaction. */
    public synchronized void readIn(Transaction reader, TopicPartition from, long offset, byte[] bytes) {
        String where = from + "@" + offset + " in " + reader;
        find(from, bytes)
                .ifPresentOrElse(
                        write -> {
                            read(write, where);
                            if (write.by.outcome == Outcome.ABORTED) {
                                findings.add(Anomaly.ABORTED_READ, where + " value=" + write.value);
                            }
                            reader.readFrom.add(write.by);
                        },
                        () -> findings.add(Anomaly.PHANTOM, where));
    }

    private Optional<Write> find(TopicPartition from, byte[] bytes) {
        return Value.of(bytes).map(writes.getOrDefault(from, Map.of())::get);
    }

    private void read(Write write, String where) {
        write.read = true;
        if (write.by.outcome == Outcome.OPEN) {
            findings.add(Anomaly.PRECOMMITTED_READ, where + " value=" + write.value + " of " + write.by);
        }
    }

    /** The history of a topic, for what clients do beside transactions and reading. */
    public History of(String topic) {
        return topics.get(topic);
    }

    /** What readers outside of transactions report about a topic. */
    public ReadHistory readsOf(String topic) {
        History history = topics.get(topic);
        return new ReadHistory() {
            @Override
            public void positioned(String reader, int partition, long offset) {
                history.positioned(reader, partition, offset);
            }

            @Override
            public void read(String reader, int partition, long offset, int epoch, byte[] value) {
                readOutside(reader, new TopicPartition(topic, partition), offset, value);
                history.read(reader, partition, offset, epoch, value);
            }

            @Override
            public void polled(String reader, int partition, long nowMs) {
                history.polled(reader, partition, nowMs);
            }

            @Override
            public void outOfRange(String reader, int partition, long position) {
                history.outOfRange(reader, partition, position);
            }
        };
    }

    private synchronized void readOutside(String reader, TopicPartition from, long offset, byte[] bytes) {
        find(from, bytes).ifPresent(write -> {
            write.offset = offset;
            write.readAtTheEnd |= atTheEnd;
            read(write, from + "@" + offset + " reader=" + reader);
        });
    }

    /** One above the highest offset that was committed or read, for each partition. */
    public Map<TopicPartition, Long> known() {
        Map<TopicPartition, Long> known = new HashMap<>();
        topics.forEach((topic, history) -> IntStream.range(0, partitions)
                .forEach(partition -> known.put(new TopicPartition(topic, partition), history.known(partition))));
        return known;
    }

    /** Whether a reader has got all records below this offset. */
    public boolean hasRead(String reader, TopicPartition partition, long offset) {
        return topics.get(partition.topic()).hasRead(reader, partition.partition(), offset);
    }

    /** Begins the final check. From now on, readers with new names read the log from the beginning. */
    public synchronized void end() {
        atTheEnd = true;
        topics.values().forEach(History::end);
    }

    /** The committed offset of the group whose members copy records, at the end. It is 0 if there is none. */
    public synchronized void committedOffset(TopicPartition input, long offset) {
        committedOffsets.put(input, offset);
    }

    /** The number of transactions with each outcome. */
    public synchronized String outcomes() {
        Map<Outcome, Integer> counts = new EnumMap<>(Outcome.class);
        transactions.forEach(transaction -> counts.merge(transaction.outcome, 1, Integer::sum));
        return "transactions=" + transactions.size() + " " + counts;
    }

    /** The longest time since the last call in which a reader waited for a committed transaction. */
    public long lapStallMs() {
        return topics.values().stream().mapToLong(History::lapStallMs).max().orElse(0);
    }

    public synchronized Verdict verdict() {
        Findings all = new Findings();
        all.addAll(findings);
        if (atTheEnd) {
            transactions.forEach(transaction -> torn(transaction, all));
            dirtyOffsets(all);
        }
        Set<Transaction> cycles = ReadCycles.among(transactions);
        if (!cycles.isEmpty()) {
            all.add(Anomaly.READ_CYCLE, cycles.toString());
        }
        Verdict ofTransactions = new Verdict(new Verdict.Counts(), 0, all.counts(), all.told());
        return topics.values().stream().map(History::verdict).reduce(ofTransactions, Verdict::plus);
    }

    /** If the transaction is known to be committed, the history of the topic finds what is missing. */
    private void torn(Transaction transaction, Findings all) {
        if (transaction.outcome != Outcome.COMMITTED && transaction.isEffective()) {
            transaction.writes.stream()
                    .filter(write -> !write.readAtTheEnd && !mayBeDeleted(write))
                    .forEach(missing -> all.add(Anomaly.TORN_TRANSACTION, missing + " is missing in " + transaction));
        }
    }

    /** A value without an offset was neither acknowledged nor read, so only retention can have deleted it. */
    private boolean mayBeDeleted(Write write) {
        long offset = write.offset < 0 ? Long.MAX_VALUE - 1 : write.offset;
        return topics.get(write.to.topic()).mayBeDeleted(write.to.partition(), offset);
    }

    private void dirtyOffsets(Findings all) {
        Map<Input, List<Write>> outputs = new HashMap<>();
        transactions.stream()
                .filter(Transaction::isEffective)
                .flatMap(transaction -> transaction.writes.stream())
                .filter(write -> write.input != null)
                .forEach(write -> outputs.computeIfAbsent(write.input, none -> new ArrayList<>())
                        .add(write));
        committedOffsets.forEach((partition, committed) -> writes.getOrDefault(partition, Map.of()).values().stream()
                .filter(input -> input.readAtTheEnd)
                .forEach(input -> {
                    List<Write> made = outputs.getOrDefault(new Input(partition, input.offset), List.of());
                    if (made.size() != (input.offset < committed ? 1 : 0)) {
                        all.add(
                                Anomaly.DIRTY_OFFSET_COMMIT,
                                input + " committed offset=" + committed + " outputs=" + made);
                    }
                }));
    }
}
