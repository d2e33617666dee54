package barnabas.it.cluster;

import barnabas.it.BrokerProcess;
import barnabas.testkit.network.Channel;
import barnabas.testkit.network.Network;
import barnabas.testkit.network.Way;
import barnabas.testkit.process.FreePorts;
import barnabas.testkit.process.LocalBroker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A Barnabas broker in a cluster, optionally behind proxies. */
final class BarnabasNode implements Node {
    private final int id;
    private final BrokerProcess broker;
    private final Network network;
    private final int advertised;

    /** The settings that all brokers of the cluster have. */
    private final List<String> shared;

    private BarnabasNode(int id, BrokerProcess broker, Network network, int advertised, List<String> shared) {
        this.shared = shared;
        this.id = id;
        this.broker = broker;
        this.network = network;
        this.advertised = advertised;
    }

    /**
     * Creates brokers 1 to {@code count} of a cluster in which all vote.
     *
     * @param network the proxies between the brokers, null for direct connections
     * @param settings lines below {@code barnabas} for all of them
     */
    static List<BarnabasNode> cluster(int count, Network network, List<String> settings) {
        List<BrokerProcess> brokers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            brokers.add(BrokerProcess.create());
        }
        List<String> shared = Stream.concat(LocalBroker.formCluster(brokers).stream(), settings.stream())
                .toList();
        List<BarnabasNode> nodes = new ArrayList<>();
        for (BrokerProcess broker : brokers) {
            int id = nodes.size() + 1;
            settings.forEach(broker::with);
            nodes.add(new BarnabasNode(
                    id,
                    broker,
                    network,
                    network == null ? broker.kafkaPort() : proxied(id, count, broker, network),
                    shared));
        }
        return nodes;
    }

    /** A further broker with direct connections, and with the seeds and settings of the first one. It does not vote. */
    static BarnabasNode joining(int id, BarnabasNode first, List<String> settings) {
        BrokerProcess broker = BrokerProcess.create().with("broker-id = " + id);
        first.shared.forEach(broker::with);
        settings.forEach(broker::with);
        if (first.network != null) {
            Network.setDialer(broker, Way.CLIENTS);
        }
        return new BarnabasNode(id, broker, null, broker.kafkaPort(), first.shared);
    }

    /** Puts proxies before the broker's ports, and returns the port that clients get. */
    private static int proxied(int id, int count, BrokerProcess broker, Network network) {
        int advertised = FreePorts.take(1).get(0);
        broker.set("kafka.advertised-port = " + advertised);
        network.proxy(new Way(Way.CLIENTS, id, Channel.KAFKA), advertised, broker.kafkaPort());
        network.addProxiesFor(broker, id, count);
        return advertised;
    }

    /** The process, for functions that Apache Kafka does not have. */
    BrokerProcess broker() {
        return broker;
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public void launch() {
        broker.launch();
    }

    @Override
    public void awaitStarted() {
        broker.awaitStarted();
    }

    @Override
    public void kill() {
        if (network == null) {
            broker.kill();
        } else {
            network.kill(broker);
        }
    }

    @Override
    public int terminate() throws InterruptedException {
        broker.terminate();
        return broker.awaitEnd().exitCode();
    }

    @Override
    public boolean isAlive() {
        return broker.isAlive();
    }

    @Override
    public long pid() {
        return broker.pid();
    }

    @Override
    public String bootstrap() {
        return "127.0.0.1:" + advertised;
    }

    @Override
    public Path dataDir() {
        return broker.dataDir();
    }

    @Override
    public Path partitionFolder(String topic, int partition) {
        return broker.partitionFolder(topic, partition);
    }

    @Override
    public String log() {
        return broker.log();
    }

    @Override
    public void close() {
        broker.close();
    }
}
