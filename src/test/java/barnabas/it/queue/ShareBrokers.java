package barnabas.it.queue;

import barnabas.it.BrokerProcess;
import barnabas.it.Jobs;
import barnabas.it.KafkaTools;
import barnabas.it.cluster.Cluster;
import java.util.HashMap;
import java.util.Map;

/** Single brokers that allow short locks, create no topics by themselves, and compact without delay. */
final class ShareBrokers {
    private ShareBrokers() {}

    static BrokerProcess barnabas() {
        return BrokerProcess.create()
                .with("topics.auto-create = false")
                .with("log.cleaner.check-interval = 100ms")
                .with("groups.share.lock-duration-min = 1s");
    }

    static Cluster kafka() throws Exception {
        Map<String, String> settings = new HashMap<>(Jobs.KAFKA);
        settings.put("auto.create.topics.enable", "false");
        settings.put("log.cleaner.backoff.ms", "100");
        settings.put("log.cleaner.dedupe.buffer.size", "4000000");
        settings.put("transaction.state.log.num.partitions", "1");
        settings.put("transaction.state.log.replication.factor", "1");
        settings.put("transaction.state.log.min.isr", "1");
        settings.put("group.share.assignment.interval.ms", "0");
        return Cluster.kafka(KafkaTools.jars(), settings).start();
    }
}
