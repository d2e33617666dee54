package barnabas.simulation.transaction;

import barnabas.model.TopicPartition;
import barnabas.simulation.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a coordinator with some partitions and clients. After the last fault, all transactions must end and every
 * client must commit again. The same seed always gives the same simulation.
 */
final class Simulation {
    private static final long FAULTS_MS = 20_000;
    private static final long RECOVERS_MS = 10_000;
    /** A client commits at least so many transactions in a second without faults. */
    private static final int COMMITS_MIN = 5;

    private static final int PARTITIONS_MAX = 12;
    /** This topic is deleted and created again. */
    private static final String TEMPORARY = "bills";

    /** A program that starts a new producer after a fatal error. */
    private final class Application {
        final String transactionalId;
        /** Whether the next producer uses the newer protocol. */
        final BooleanSupplier isV2;

        final @Nullable ExternalCoordinator external;
        int instances;
        Client client;
        int committedBefore;

        Application(String transactionalId, BooleanSupplier isV2, @Nullable ExternalCoordinator external) {
            this.external = external;
            this.transactionalId = transactionalId;
            this.isV2 = isV2;
            this.client = start();
        }

        /** The previous producer may continue to run. */
        Client start() {
            int instance = ++instances;
            if (external != null) {
                external.started(instance);
            }
            Client started =
                    new Client(Simulation.this, transactionalId, instance, isV2.getAsBoolean(), external, () -> {
                        if (instance == instances) {
                            world.after(world.between(5, 100), () -> client = start());
                        }
                    });
            world.after(0, started::initialize);
            clients.add(started);
            return started;
        }
    }

    final World world;
    final Flaw flaw;
    final Network network;
    final Coordinator coordinator;
    final History history;
    /** Those to which clients can write now. */
    final List<Partition> partitions = new ArrayList<>();
    /** A partition of {@code __consumer_offsets}. */
    final Partition offsets;

    final GroupServer groups;
    final Connections.Numbers numbers = new Connections.Numbers();
    private final Metadata metadata;
    private final Consumers consumers;
    private final List<Application> applications = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    /** A coordinator that stays for long relies on its metadata (rule X18). */
    private final boolean isCoordinatorSteady;

    private long topics;
    /** Whether clients begin the next transaction at once. */
    private boolean isBusy = true;

    Simulation(long seed, Flaw flaw) {
        this.world = new World(seed);
        this.flaw = flaw;
        this.network = new Network(world);
        this.isCoordinatorSteady = world.chance(0.2);
        this.metadata = new Metadata(world, network);
        this.coordinator = new Coordinator(world, network, numbers, metadata, flaw);
        this.history = new History(coordinator);
        this.offsets = create(Topic.GROUP_METADATA_TOPIC_NAME, 1).get(0);
        this.groups = new GroupServer(offsets, this);
        offsets.coordinates(groups);
        partitions.addAll(create("orders", (int) world.between(1, PARTITIONS_MAX - 1)));
        partitions.addAll(create(TEMPORARY, 1));
        this.consumers = new Consumers(this);
        consumers.act();
        applications.add(new Application("v1", () -> false, null));
        applications.add(new Application("v2", () -> true, null));
        applications.add(new Application("another", () -> world.chance(0.5), null));
        applications.add(new Application("two-phase", () -> true, new ExternalCoordinator()));
        for (Application application : applications) {
            if (world.chance(0.5)) {
                coordinator.hasFewEpochs(application.transactionalId);
            }
        }
        coordinator.takeOver();
    }

    private List<Partition> create(String topic, int count) {
        Uuid id = new Uuid(1, ++topics);
        List<Partition> created = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            Partition partition = new Partition(new TopicPartition(topic, number), id, this);
            coordinator.add(partition);
            created.add(partition);
        }
        metadata.created(topic, id);
        return created;
    }

    /** Returns the number of committed transactions. */
    int run() {
        world.after(world.between(100, 1000), this::fault);
        runFor(FAULTS_MS);
        network.heal();
        isBusy = false;
        runFor(RECOVERS_MS);
        isBusy = true;
        runFor(500);
        history.becomesCalm();
        applications.forEach(
                application -> application.committedBefore = history.committed(application.transactionalId));
        runFor(1000);
        for (Application application : applications) {
            int committed = history.committed(application.transactionalId) - application.committedBefore;
            if (committed < COMMITS_MIN) {
                throw new AssertionError("I9: " + application.transactionalId + " commits only " + committed);
            }
        }
        consumers.stop();
        clients.forEach(Client::stop);
        runFor(4000);
        if (!coordinator.open().isEmpty()) {
            throw new AssertionError("I9: transactions do not end: " + coordinator.open());
        }
        List<Partition> all = new ArrayList<>(partitions);
        all.add(offsets);
        history.check(all);
        all.forEach(partition -> partition.log.check(partition.toString()));
        groups.checkAll();
        return history.committed();
    }

    /** How long a client waits after a transaction. */
    long pauseMs() {
        return isBusy ? world.between(0, 20) : world.between(100, 500);
    }

    private void runFor(long ms) {
        long until = world.nowMs() + ms;
        while (world.step(until)) {
            // the events do everything
        }
    }

    private void fault() {
        if (!network.isFaulty()) {
            return;
        }
        switch (world.index(14)) {
            case 0, 1, 2 -> {
                if (isCoordinatorSteady) {
                    deleteTopic();
                } else {
                    coordinator.failOver();
                }
            }
            case 3 -> changeLeader(any());
            case 4 -> {
                if (world.chance(0.5)) {
                    pause();
                    return;
                }
                any().changeLeader();
            }
            case 5 -> any().log.restartFollower(true);
            case 6 -> {
                offsets.log.restartFollower(false);
                offsets.changeLeader();
            }
            case 7 -> cutOff(world.chance(0.2) ? offsets : any());
            case 8 -> deleteTopic();
            default -> {
                Application application = applications.get(world.index(applications.size()));
                if (world.chance(0.3)) {
                    application.client.crash();
                }
                application.client = application.start();
            }
        }
        groups.check();
        world.after(world.between(50, 1000), this::fault);
    }

    private Partition any() {
        return partitions.get(world.index(partitions.size()));
    }

    /** The leader goes on for a while, until the others elect another one. */
    private void cutOff(Partition partition) {
        partition.log.cutOff();
        world.after(world.between(5, 300), partition::changeLeader);
    }

    /** The topic is created again, perhaps before all brokers know that it was deleted. */
    private void deleteTopic() {
        List<Partition> deleted = partitions.stream()
                .filter(partition -> partition.name.topic().equals(TEMPORARY))
                .toList();
        if (!deleted.isEmpty()) {
            partitions.removeAll(deleted);
            deleted.forEach(Partition::delete);
            metadata.deleted(TEMPORARY, broker -> coordinator.topicDeleted(TEMPORARY, broker));
            world.after(world.between(0, 300), () -> partitions.addAll(create(TEMPORARY, 1)));
        }
    }

    /**
     * All clients are away while their transactions time out. What the former leaders have written last is nowhere else,
     * and the new ones may have nothing to write.
     */
    private void pause() {
        partitions.forEach(partition -> partition.log.cutOff());
        world.after(world.between(1, 30), () -> {
            applications.forEach(application -> application.client.crash());
            partitions.forEach(Partition::changeLeader);
        });
        world.after(Client.TIMEOUT_MS + 1000, () -> {
            partitions.forEach(Partition::changeLeader);
            applications.forEach(application -> application.client = application.start());
            fault();
        });
    }

    private void changeLeader(Partition partition) {
        partition.changeLeader();
        if (world.chance(0.5)) {
            // The first of the two leaders may have no time to write anything.
            world.after(world.between(1, 100), partition::changeLeader);
        }
    }
}
