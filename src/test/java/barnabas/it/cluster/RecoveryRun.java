package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.testkit.process.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Does to brokers what their operators may do, in an order that a seed decides. Between two such steps, several topics
 * are used and checked side by side, so that each restart is worth many stories.
 */
final class RecoveryRun implements AutoCloseable {
    private static final int TOPICS = 6;
    private static final Duration IN_SYNC_MAX = Duration.ofSeconds(60);

    private enum Step {
        /** Stops a broker, copies its data directory, and starts it. */
        COPY,
        KILL,
        /** Only a single broker goes on from an older copy without a command. */
        PUT_BACK,
        PUT_BACK_AND_RECOVER,
        RECOVER,
        /** Only in a cluster. */
        WIPE
    }

    private record Copy(Node node, Path folder, List<RecoveredTopic.Snapshot> topics) {}

    private final Cluster cluster;
    private final Path folder;
    private final Random random;
    private final List<RecoveredTopic> topics;
    private final RecoveredMirror mirror;
    private final ExecutorService threads = Executors.newFixedThreadPool(TOPICS + 1);

    /** The copies of the current history, the oldest first. */
    private final List<Copy> copies = new ArrayList<>();

    private final List<Step> steps = new ArrayList<>();

    /** @param folder for the copies */
    RecoveryRun(Cluster cluster, Path folder, long seed) throws IOException {
        this.cluster = cluster;
        this.folder = folder;
        this.random = new Random(seed);
        this.mirror = new RecoveredMirror(cluster);
        this.topics = IntStream.range(0, TOPICS)
                .mapToObj(number -> new RecoveredTopic(cluster, "topic-" + number, random.nextLong()))
                .toList();
    }

    /** Each kind of step is taken once before one is repeated. */
    void run(int stepCount) throws Exception {
        onEachTopic(RecoveredTopic::create, mirror::check);
        List<Step> next = new ArrayList<>(List.of(Step.COPY));
        while (steps.size() < stepCount) {
            onEachTopic(RecoveredTopic::act, mirror::act);
            if (next.isEmpty()) {
                next.addAll(List.of(Step.values()));
                next.remove(isSingle() ? Step.WIPE : Step.PUT_BACK);
            }
            Step step = next.remove(random.nextInt(next.size()));
            steps.add(step);
            System.out.println("step " + steps.size() + ": " + step);
            take(step, cluster.node(1 + random.nextInt(cluster.nodes().size())));
            onEachTopic(RecoveredTopic::check, mirror::check);
        }
        onEachTopic(RecoveredTopic::finish, mirror::check);
    }

    private boolean isSingle() {
        return cluster.nodes().size() == 1;
    }

    private void take(Step step, Node node) throws Exception {
        switch (step) {
            case COPY -> copy(node);
            case KILL -> node.kill();
            case PUT_BACK -> putBack();
            case PUT_BACK_AND_RECOVER -> recover(putBack());
            case RECOVER -> {
                // So that the survivor has everything. The loss of a tail is that of an older copy.
                assertThat(node.terminate()).isZero();
                recover(node);
            }
            case WIPE -> {
                node.kill();
                Folders.delete(node.dataDir());
            }
        }
        startAll();
    }

    private void copy(Node node) throws Exception {
        assertThat(node.terminate()).isZero();
        Path copy = folder.resolve("copy-" + steps.size());
        DataCopies.copy(node.dataDir(), copy);
        copies.add(new Copy(
                node, copy, topics.stream().map(RecoveredTopic::snapshot).toList()));
    }

    private Node putBack() throws Exception {
        int chosen = random.nextInt(copies.size());
        Copy copy = copies.get(chosen);
        copies.subList(chosen + 1, copies.size()).clear();
        killAll();
        DataCopies.putBack(copy.folder(), copy.node().dataDir());
        for (int i = 0; i < TOPICS; i++) {
            topics.get(i).goBackTo(copy.topics().get(i));
        }
        mirror.forget();
        return copy.node();
    }

    private void recover(Node survivor) throws Exception {
        killAll();
        RecoverCommand.Ended done = RecoverCommand.recoverAlone(cluster, survivor);
        assertThat(done.exitCode()).as(done.said()).isZero();
        topics.forEach(RecoveredTopic::recovered);
    }

    private void killAll() throws InterruptedException {
        for (Node node : cluster.nodes()) {
            node.kill();
        }
    }

    private void startAll() throws IOException {
        cluster.startStopped();
        topics.forEach(topic -> cluster.awaitInSync(topic.name(), IN_SYNC_MAX));
        cluster.awaitInSync(RecoveredMirror.TOPIC, IN_SYNC_MAX);
        await("all brokers vote on the metadata")
                .ignoreExceptions()
                .until(() -> cluster.admin()
                                .describeMetadataQuorum()
                                .quorumInfo()
                                .get(5, TimeUnit.SECONDS)
                                .voters()
                                .size()
                        == cluster.nodes().size());
    }

    @FunctionalInterface
    private interface Action {
        void on(RecoveredTopic topic) throws Exception;
    }

    private void onEachTopic(Action action, Faults.Meanwhile onMirror) throws Exception {
        List<Callable<Void>> work = topics.stream()
                .<Callable<Void>>map(topic -> () -> {
                    try {
                        action.on(topic);
                    } catch (Exception | AssertionError failed) {
                        throw new AssertionError(
                                topic + " after the steps " + steps + ": " + failed.getMessage(), failed);
                    }
                    return null;
                })
                .toList();
        Future<Void> ofMirror = threads.submit(() -> {
            onMirror.run();
            return null;
        });
        for (Future<Void> done : threads.invokeAll(work)) {
            done.get();
        }
        ofMirror.get();
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        mirror.close();
    }
}
