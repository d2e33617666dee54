package barnabas.it.queue;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;

/**
 * A worker in a process with another version of kafka-clients. In an explicit mode, it acknowledges a record as its
 * value says, and accepts it when it sees it again.
 */
public final class WorkerProgram {
    private WorkerProgram() {}

    /** Prints the jar and the deliveries. The arguments are the broker, the queue, the mode and their number. */
    public static void main(String[] arguments) {
        System.out.println(
                KafkaShareConsumer.class.getProtectionDomain().getCodeSource().getLocation());
        Set<Long> seen = new HashSet<>();
        try (Worker worker =
                new Worker(arguments[0], arguments[1], Mode.valueOf(arguments[2]), Map.of("max.poll.records", 2))) {
            var records = worker.subscribe(arguments[1])
                    .answer(
                            Integer.parseInt(arguments[3]),
                            record -> seen.add(record.offset())
                                    ? AcknowledgeType.valueOf(record.value())
                                    : AcknowledgeType.ACCEPT);
            Worker.deliveries(records).forEach(System.out::println);
        }
    }
}
