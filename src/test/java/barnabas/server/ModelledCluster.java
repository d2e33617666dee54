package barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import barnabas.cluster.LinkDowning.DowningInputs;
import barnabas.controller.Controller;
import barnabas.controller.ControllerAnswer;
import barnabas.controller.ControllerRequest;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.CreatedTopic;
import barnabas.metadata.NewTopic;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import barnabas.model.PartitionId;
import barnabas.model.TopicIdPartition;
import barnabas.replication.ModelledBrokers;
import barnabas.replication.ReplicationLinks;
import barnabas.server.config.NodeConfig;
import barnabas.sockets.TaskTimes;
import barnabas.sockets.WorkerPool;
import barnabas.testkit.process.FreePorts;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * One whole broker in this process, in a cluster of {@link ModelledBrokers}. It has 1,000 replicas and leads a third of
 * them. It is the controller until {@link #moveController}. The others are no members of its Akka cluster.
 */
final class ModelledCluster implements AutoCloseable {

    static final int OWN_PARTITIONS = 1000;

    private static final BrokerId REAL = new BrokerId(1);
    private static final int TOPIC_PARTITIONS = 100;
    private static final int TOPICS_AT_ONCE = 10;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Threads inherit their group, so this one has all threads of the broker and no others. */
    private final ThreadGroup threads = new ThreadGroup("broker");

    private final ModelledBrokers others;
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<BrokerId> peers;
    private final int partitions;
    private final InetSocketAddress links;
    private final Node node;
    private final ActorSystem<?> system;

    ModelledCluster(Path data, int peerCount, int partitions) throws Exception {
        this.peers = IntStream.range(2, 2 + peerCount).mapToObj(BrokerId::new).toList();
        this.others = new ModelledBrokers(peerCount);
        this.partitions = partitions;
        this.links = new InetSocketAddress(
                InetAddress.getLoopbackAddress(), FreePorts.take(1).get(0));
        NodeConfig config = EmbeddedBrokers.config(
                data, "barnabas { replication.port = %d, groups.offsets-partitions = 1 }".formatted(links.getPort()));
        this.node = CompletableFuture.supplyAsync(() -> Node.start(config), start -> new Thread(threads, start).start())
                .join();
        this.system = (ActorSystem<?>) field(field(node, "current"), "system");
        await("the internal topic exists")
                .until(() -> get("/api/cluster").get("partitions").asInt() == 1);
    }

    private static Object field(Object of, String name) throws Exception {
        return ReflectionSupport.tryToReadFieldValue(of.getClass().getDeclaredField(name), of)
                .get();
    }

    /** Registers the brokers, and creates the topics of which the real one has no replica. Only the voters connect. */
    void register() throws Exception {

        Uuid offsets =
                Uuid.fromString(get("/api/topics/__consumer_offsets").get("id").asText());
        String clusterId = get("/api/cluster").get("clusterId").asText();
        for (BrokerId peer : peers) {
            others.add(peer);
            others.follows(peer, PartitionId.METADATA.topicIdPartition());
            others.follows(peer, new TopicIdPartition(offsets, 0));
        }
        connect(peers.subList(0, 2));
        for (BrokerId peer : peers) {
            BrokerImage broker = new BrokerImage(
                    peer,
                    1,
                    ModelledBrokers.directory(peer),
                    "127.0.0.1",
                    node.kafka().port(),
                    null,
                    Map.of());
            ask(new ControllerRequest.RegisterBroker(clusterId, broker, FeatureLevel.NEWEST));
        }
        for (int first = OWN_PARTITIONS; first < partitions; first += TOPICS_AT_ONCE * TOPIC_PARTITIONS) {
            createTopics(first);
        }
    }

    /** Connects all brokers, creates the real one's topics, and waits until all partitions are in sync. */
    void connect() throws Exception {
        connect(peers);
        await().atMost(TIMEOUT)
                .until(() ->
                        get("/api/brokers").findValuesAsText("alive").stream().allMatch("true"::equals));
        createTopics(0);
        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).untilAsserted(this::assertHealthy);
    }

    /** The real broker dials half of the links, because the two ends of a link have different work with pings. */
    private void connect(List<BrokerId> brokers) throws Exception {
        var real = (ReplicationLinks) field(field(DowningInputs.of(system.classicSystem()), "sources"), "links");
        for (BrokerId peer : brokers) {
            if (peer.value() % 2 == 0) {
                real.setPeerAddress(peer, others.address(peer));
            } else {
                others.connect(peer, REAL, links);
            }
        }
    }

    void assertHealthy() throws Exception {
        JsonNode cluster = get("/api/cluster");
        assertThat(cluster.get("partitions").asInt()).isEqualTo(partitions + 1);
        assertThat(cluster.get("troubled")).isEmpty();
    }

    private void createTopics(int firstPartition) {
        List<NewTopic> topics = new ArrayList<>();
        for (int i = 0; i < TOPICS_AT_ONCE; i++) {
            int first = firstPartition + i * TOPIC_PARTITIONS;
            Map<Integer, List<BrokerId>> assignment = IntStream.range(0, TOPIC_PARTITIONS)
                    .boxed()
                    .collect(Collectors.toMap(number -> number, number -> replicas(first + number)));
            topics.add(new NewTopic("topic-" + first, -1, -1, assignment, Map.of()));
        }
        var created = (ControllerAnswer.CreatedTopics) ask(new ControllerRequest.CreateTopics(topics, false));
        for (int i = 0; i < TOPICS_AT_ONCE; i++) {
            CreatedTopic topic = created.topics().get(i);
            assertThat(topic.outcome()).isEqualTo(Outcome.DONE);
            topics.get(i).assignment().forEach((number, replicas) -> {
                TopicIdPartition partition = new TopicIdPartition(topic.topicId(), number);
                if (replicas.get(0).equals(REAL)) {
                    replicas.subList(1, 3).forEach(follower -> others.follows(follower, partition));
                } else {
                    others.leads(replicas.get(0), partition, 1, replicas);
                }
            });
        }
    }

    /** The real broker shares partitions with all others, and has each place in the list equally often. */
    private List<BrokerId> replicas(int partition) {
        boolean own = partition < OWN_PARTITIONS;
        List<BrokerId> replicas = new ArrayList<>();
        for (int i = 0; i < (own ? 2 : 3); i++) {
            replicas.add(peers.get(((own ? partition / 3 : partition) + i) % peers.size()));
        }
        if (own) {
            replicas.add(partition % 3, REAL);
        }
        return replicas;
    }

    private ControllerAnswer ask(ControllerRequest request) {
        ActorRef<Controller.Command> controller = ActorRefResolver.get(system)
                .resolveActorRef(system.path().child("controller").toString());
        // On a busy machine the controller can lose its lease for a moment.
        return await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .until(
                        () -> AskPattern.<Controller.Command, Controller.Answer>ask(
                                        controller,
                                        replyTo -> new Controller.Ask(request, TIMEOUT, replyTo, null),
                                        TIMEOUT,
                                        system.scheduler())
                                .toCompletableFuture()
                                .join()
                                .answer(),
                        answer -> !(answer instanceof ControllerAnswer.Refused));
    }

    /** Another broker becomes the controller. The metadata cannot change afterwards. */
    void moveController() {
        others.takesOver(peers.get(0), PartitionId.METADATA.topicIdPartition(), 1000, REAL);
        await().until(() ->
                get("/api/brokers").path("controller").asInt() == peers.get(0).value());
    }

    String bootstrap() {
        return node.kafka().toString();
    }

    private JsonNode get(String path) throws Exception {
        return JSON.readTree(text(path));
    }

    String text(String path) throws Exception {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create("http://" + node.management() + path))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return response.body();
    }

    private List<Thread> threads() {
        Thread[] all = new Thread[2 * threads.activeCount()];
        return Arrays.stream(all, 0, threads.enumerate(all))
                .sorted(Comparator.comparingLong(Thread::threadId))
                .toList();
    }

    /** The processor time of each thread of the broker so far, in nanoseconds. */
    Map<Thread, Long> processorNanos() {
        return threads().stream()
                .collect(Collectors.toMap(
                        thread -> thread,
                        thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId())));
    }

    /** Begins to watch the threads that serve sockets. */
    TaskTimes watchTasks() throws Exception {
        WorkerPool pool = CompletableFuture.supplyAsync(WorkerPool::current, system.executionContext())
                .join();
        return new TaskTimes(pool, threads());
    }

    @Override
    public void close() {
        others.close();
        EmbeddedBrokers.stop(node);
    }
}
