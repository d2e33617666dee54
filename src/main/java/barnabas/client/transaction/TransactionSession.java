package barnabas.client.transaction;

import akka.Done;
import barnabas.client.net.Backoff;
import barnabas.client.net.Brokers;
import barnabas.client.net.Coordinator;
import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Loop;
import barnabas.client.net.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of one producer. The session gets the producer's identity from the coordinator, adds partitions and
 * groups to the open transaction, and ends it.
 */
public final class TransactionSession implements WriteGate {
    /** After this time, an abort is left to the broker's {@code transaction.timeout.ms}. */
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(5);

    /** Uses the session. Called in the loop. */
    public interface Owner {
        /** Records can be sent with this identity. */
        void onReady(TransactionalProducer producer);

        /** More partitions admit records. */
        void onAdmitted();

        /** The producer has no identity, or the open transaction cannot be committed. */
        void onFailed(Failure failure);
    }

    /** A consumer group whose offsets belong to the transaction. */
    public interface Participant {
        String groupId();

        /** Commits the offsets as part of the transaction. Replies in the session's loop. */
        void commit(TransactionalProducer by, Reply<Done> reply);
    }

    /**
     * The producer's transactional id and time limits.
     *
     * @param transactionTimeout after this time, the broker aborts an open transaction
     * @param startTimeout how long the client tries to get the producer's identity
     * @param commitTimeout how long the client asks for the outcome of a commit
     */
    public record Options(
            String transactionalId, Duration transactionTimeout, Duration startTimeout, Duration commitTimeout) {}

    private final Loop loop;
    private final Options options;
    private final Owner owner;
    private final TransactionRequests requests;
    private final Set<TopicPartition> added = new HashSet<>();
    private final Set<TopicPartition> toAdd = new HashSet<>();
    private boolean adding;
    private @Nullable TransactionalProducer producer;
    /** When the open transaction began; -1 if there is none. */
    private long begunMs = -1;

    public TransactionSession(
            Loop loop,
            Brokers brokers,
            long requestTimeoutMs,
            Supplier<Backoff> backoffs,
            Options options,
            Owner owner) {
        this.loop = loop;
        this.options = options;
        this.owner = owner;
        this.requests = new TransactionRequests(
                loop,
                new Coordinator(
                        brokers, Coordinator.Kind.TRANSACTION, options.transactionalId(), requestTimeoutMs, backoffs));
    }

    /**
     * Gets the producer's identity. This aborts a transaction that a previous producer has left open. So it must not
     * wait for the first record: the group's offsets cannot be fetched before (rule X45).
     */
    public void start() {
        requests.initialize(options.transactionTimeout(), options.startTimeout(), reply(this::becomeReady));
    }

    private void becomeReady(TransactionalProducer known) {
        producer = known;
        begunMs = -1;
        added.clear();
        owner.onReady(known);
    }

    private <T> Reply<T> reply(Consumer<T> then) {
        return reply(then, owner::onFailed);
    }

    private <T> Reply<T> reply(Consumer<T> then, Consumer<Failure> otherwise) {
        return new Reply<>() {
            @Override
            public void done(T result) {
                then.accept(result);
            }

            @Override
            public void failed(Failure failure) {
                otherwise.accept(explain(failure));
            }
        };
    }

    /**
     * The coordinator gives a producer whose transaction has timed out the same error as one whose transactional id is
     * used by another producer.
     */
    private Failure explain(Failure failure) {
        boolean fenced = failure.cause() instanceof ProducerFencedException
                || failure.cause() instanceof InvalidProducerEpochException;
        if (!fenced) {
            return failure;
        }
        long timeoutMs = options.transactionTimeout().toMillis();
        boolean late = begunMs >= 0 && loop.nowMs() - begunMs >= timeoutMs;
        String id = "transactional.id=" + options.transactionalId();
        return late
                ? Failure.of(
                        Remedy.RETRY,
                        "the transaction of " + id + " was open for longer than transaction.timeout.ms=" + timeoutMs,
                        failure.cause())
                : Failure.of(Remedy.GIVE_UP, "another producer uses " + id, failure.cause());
    }

    @Override
    public boolean tryAdmit(TopicPartition partition) {
        TransactionalProducer by = producer;
        if (by == null) {
            return false;
        }
        begin();
        if (by.addsImplicitly() || added.contains(partition)) {
            return true;
        }
        toAdd.add(partition);
        if (!adding) {
            adding = true;
            loop.execute(() -> add(by)); // later, so that all partitions share a request
        }
        return false;
    }

    private void begin() {
        if (begunMs < 0) {
            begunMs = loop.nowMs();
        }
    }

    private void add(TransactionalProducer by) {
        Set<TopicPartition> some = Set.copyOf(toAdd);
        toAdd.clear();
        requests.addPartitions(by, some, options.commitTimeout(), reply(done -> {
            adding = false;
            added.addAll(some);
            owner.onAdmitted();
        }));
    }

    @Override
    public void onLost(Failure failure) {
        owner.onFailed(failure);
    }

    /**
     * Commits the offsets and then the transaction. All its records must be acknowledged. After success,
     * {@link Owner#onReady} comes before the reply.
     */
    public void commit(List<Participant> groups, Reply<Done> reply) {
        TransactionalProducer by = producer;
        if (by == null) {
            throw new IllegalStateException("the producer has no identity yet");
        }
        producer = null;
        begin();
        addGroups(by, new ArrayList<>(groups), () -> commitOffsets(by, groups, reply), reply);
    }

    private void addGroups(TransactionalProducer by, List<Participant> left, Runnable then, Reply<Done> reply) {
        if (by.addsImplicitly() || left.isEmpty()) {
            then.run();
        } else {
            String group = left.removeLast().groupId();
            requests.addGroup(
                    by,
                    group,
                    options.commitTimeout(),
                    reply(done -> addGroups(by, left, then, reply), failure -> failCommit(by, failure, reply)));
        }
    }

    private void commitOffsets(TransactionalProducer by, List<Participant> groups, Reply<Done> reply) {
        int[] left = {groups.size()};
        boolean[] failed = new boolean[1];
        for (Participant group : groups) {
            group.commit(
                    by,
                    reply(
                            done -> {
                                left[0]--;
                                if (left[0] == 0) {
                                    end(by, reply);
                                }
                            },
                            failure -> {
                                if (!failed[0]) {
                                    failed[0] = true;
                                    failCommit(by, failure, reply);
                                }
                            }));
        }
    }

    private void end(TransactionalProducer by, Reply<Done> reply) {
        requests.end(
                by,
                true,
                options.commitTimeout(),
                reply(
                        next -> {
                            becomeReady(next);
                            reply.done(Done.getInstance());
                        },
                        failure -> failCommit(by, failure, reply)));
    }

    private void failCommit(TransactionalProducer by, Failure failure, Reply<Done> reply) {
        // After an unknown outcome, only the next producer with this id can find out what happened.
        producer = failure.remedy() == Remedy.UNKNOWN_OUTCOME ? null : by;
        reply.failed(failure);
    }

    /**
     * Aborts the open transaction, if there is one. Nothing can be committed afterwards.
     *
     * @param then gets the reason why this was not possible, or null. It says whether another producer has taken over
     */
    public void abort(Consumer<@Nullable Failure> then) {
        TransactionalProducer by = producer;
        producer = null;
        if (by == null || begunMs < 0) {
            then.accept(null);
        } else {
            requests.end(by, false, ABORT_TIMEOUT, reply(next -> then.accept(null), then));
        }
    }
}
