package barnabas.it.queue;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;

/** The example of docs/guides/queues.md. The value of a job is its duration in milliseconds. */
final class LongJobExample implements AutoCloseable {
    private final Map<String, Future<?>> running = new HashMap<>();
    private final ExecutorService pool = Executors.newSingleThreadExecutor();
    private final List<ConsumerRecord<String, String>> handled = new CopyOnWriteArrayList<>();

    /** Returns the jobs that were handled and acknowledged so far. */
    List<ConsumerRecord<String, String>> poll(ShareConsumer<String, String> consumer) throws InterruptedException {
        // begin
        for (ConsumerRecord<String, String> job : consumer.poll(Duration.ofSeconds(1))) {
            String id = job.topic() + "-" + job.partition() + "@" + job.offset();
            Future<?> work = running.computeIfAbsent(id, absent -> pool.submit(() -> handle(job)));
            AcknowledgeType outcome = AcknowledgeType.ACCEPT;
            try {
                work.get(1, TimeUnit.SECONDS);
            } catch (TimeoutException stillRunning) {
                outcome = AcknowledgeType.RENEW; // a later poll returns the job again
            } catch (ExecutionException failed) {
                outcome = AcknowledgeType.RELEASE;
            }
            consumer.acknowledge(job, outcome);
            if (outcome != AcknowledgeType.RENEW) {
                running.remove(id);
            }
        }
        // end
        return running.isEmpty() ? handled : List.of();
    }

    private boolean handle(ConsumerRecord<String, String> job) throws InterruptedException {
        Thread.sleep(Long.parseLong(job.value()));
        return handled.add(job);
    }

    @Override
    public void close() {
        pool.shutdownNow();
    }
}
