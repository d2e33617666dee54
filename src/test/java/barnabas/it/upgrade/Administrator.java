package barnabas.it.upgrade;

import barnabas.it.Clients;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Creates, alters, extends and deletes topics continuously, with Kafka's own client. */
final class Administrator implements AutoCloseable {
    private static final int KEPT = 3;

    private final String prefix;
    private final Duration pause;
    private final Admin admin;
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong longestNanos = new AtomicLong();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Queue<String> askedAgain = new ConcurrentLinkedQueue<>();
    private final Semaphore atWork = new Semaphore(1, true);
    private final Thread thread = new Thread(this::work, "administrator");
    private volatile boolean stopped;

    /**
     * @param prefix of the names of its topics
     * @param pause between the changes of one topic and those of the next
     */
    Administrator(Clients clients, String prefix, Duration pause) {
        this.prefix = prefix;
        this.pause = pause;
        admin = clients.admin();
        thread.start();
    }

    private void work() {
        try (admin) {
            for (int i = 0; !stopped; i++) {
                atWork.acquire();
                try {
                    changeTopics(i);
                } finally {
                    atWork.release();
                }
                Thread.sleep(pause.toMillis());
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    private void changeTopics(int i) throws InterruptedException {
        String topic = prefix + i;
        ask(
                "create " + topic,
                TopicExistsException.class,
                () -> admin.createTopics(List.of(new NewTopic(topic, Optional.of(2), Optional.empty())))
                        .all());
        ask(
                "alter " + topic,
                null,
                () -> admin.incrementalAlterConfigs(keepFor(topic, i + 1)).all());
        ask(
                "grow " + topic,
                InvalidPartitionsException.class,
                () -> admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(3)))
                        .all());
        if (i >= KEPT) {
            String old = prefix + (i - KEPT);
            ask(
                    "delete " + old,
                    UnknownTopicOrPartitionException.class,
                    () -> admin.deleteTopics(List.of(old)).all());
        }
    }

    /** Pauses the changes until {@link #resume}. */
    void pause() throws InterruptedException {
        atWork.acquire();
    }

    void resume() {
        atWork.release();
    }

    private static Map<ConfigResource, Collection<AlterConfigOp>> keepFor(String topic, int hours) {
        return Map.of(
                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                List.of(new AlterConfigOp(
                        new ConfigEntry("retention.ms", Long.toString(hours * 3_600_000L)), AlterConfigOp.OpType.SET)));
    }

    /**
     * Sends a request. If the controller dies meanwhile, the result is unknown, and the request is sent once more.
     *
     * @param done the refusal if an earlier attempt, by the client or by this class, has made the change. Only this
     *     administrator uses these topics
     */
    private void ask(String what, @Nullable Class<? extends ApiException> done, Supplier<KafkaFuture<Void>> request)
            throws InterruptedException {
        long begun = System.nanoTime();
        Throwable refusal = refusal(request);
        if (isUnknown(refusal)) {
            askedAgain.add(what + ": " + refusal);
            refusal = refusal(request);
        }
        if (done != null && done.isInstance(refusal)) {
            askedAgain.add(what + ": " + refusal);
        } else if (refusal != null) {
            failures.add(what + ": " + refusal);
        }
        requests.incrementAndGet();
        longestNanos.accumulateAndGet(System.nanoTime() - begun, Math::max);
    }

    private static @Nullable Throwable refusal(Supplier<KafkaFuture<Void>> request) throws InterruptedException {
        try {
            request.get().get();
            return null;
        } catch (ExecutionException refused) {
            return refused.getCause();
        }
    }

    private static boolean isUnknown(@Nullable Throwable refusal) {
        return refusal instanceof TimeoutException
                && String.valueOf(refusal.getMessage()).contains("The controller changed");
    }

    long requests() {
        return requests.get();
    }

    /** Requests that took two attempts, because a broker died before it had answered the first. */
    List<String> askedAgain() {
        return List.copyOf(askedAgain);
    }

    /** The failures that the client reported. */
    List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public String toString() {
        return "administrator requests=" + requests + " failures=" + failures.size() + " asked again="
                + askedAgain.size() + " longest="
                + longestNanos.get() / 1_000_000 + "ms";
    }

    /** Ends after the request that is under way. */
    @Override
    public void close() throws InterruptedException {
        stopped = true;
        thread.join();
    }
}
