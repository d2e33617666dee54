package barnabas.controller;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.AskPattern;
import barnabas.config.BalanceMode;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.ConfigChanges;
import barnabas.metadata.ConfigChanges.Op;
import barnabas.metadata.CreatedTopic;
import barnabas.metadata.InternalTopics;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.NewTopic;
import barnabas.metadata.ProducerIdBlock;
import barnabas.metadata.TopicDefaults;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import barnabas.partition.MemoryReplica;
import barnabas.partition.ProduceResult;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ControllerTest {
    private static final Duration SOON = Duration.ofSeconds(10);
    private static final Duration SHORT = Duration.ofMillis(80);
    private static final BrokerImage SELF =
            new BrokerImage(new BrokerId(1), 1, new Uuid(0, 1), "127.0.0.1", 9092, null);

    private static final ActorTestKit KIT = ActorTestKit.create();

    private CompletableFuture<Void> permission = CompletableFuture.completedFuture(null);
    private final AtomicReference<MemoryReplica> replica = new AtomicReference<>(MemoryReplica.ofMetadata());
    private final AtomicReference<MetadataImage> cache = new AtomicReference<>(MetadataImage.EMPTY);
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong applied = new AtomicLong();
    /**
     * The controller that gets the requests. If it is null, the test's own controller gets them while its replica
     * leads.
     */
    private final AtomicReference<ControllerLocation> location = new AtomicReference<>();

    private final AtomicReference<ActorRef<Controller.Command>> theController = new AtomicReference<>();
    private final AtomicReference<CompletableFuture<Void>> registration = new AtomicReference<>();
    /** Whether the requesting broker lags behind in the metadata log. */
    private final AtomicBoolean behind = new AtomicBoolean();

    private final List<ActorRef<?>> started = new ArrayList<>();
    private final List<Event> happened = new CopyOnWriteArrayList<>();
    private final List<MetadataRecord> changes = new CopyOnWriteArrayList<>();
    private long snapshotBytes = Long.MAX_VALUE;
    private InternalTopics internalTopics = InternalTopics.NONE;

    @AfterEach
    void stopWhatTheTestStarted() {
        started.forEach(KIT::stop);
    }

    @AfterAll
    static void shutdown() {
        KIT.shutdownTestKit();
    }

    @Test
    void aNewClusterIsCreatedAndItsBrokerRegistersFirst() {
        start("castle");

        awaitRegistered();
        assertThat(cache.get().clusterId()).isEqualTo("castle");
        assertThat(replica.get().appends()).isEqualTo(1);
    }

    /** Otherwise a broker that was started with the id of another one by mistake would replace it. */
    @Test
    void aBrokerRegistersOnlyAfterItsIdIsKnownToBeUnique() {
        permission = new CompletableFuture<>();
        ControllerApi controller = start("castle");
        get(create(controller, "orders")); // so the controller has handled all earlier requests
        assertThat(cache.get().brokers()).isEmpty();

        permission.complete(null);
        awaitRegistered();
    }

    @Test
    void aTopicIsVisibleWhenItsCreationIsAcknowledged() {
        ControllerApi controller = startRegistered();

        CreatedTopic created = get(create(controller, "orders")).get(0);

        assertThat(created.outcome()).isEqualTo(Outcome.DONE);
        assertThat(cache.get().topic("orders").id()).isEqualTo(created.topicId());
    }

    @Test
    void aTopicWithTooMuchMetadataIsRefusedAndTheNextOneIsCreated() {
        ControllerApi controller = startRegistered();
        // Five replicas exceed the limit. With more, the counts alone would show that.
        int brokers = 5;
        // Large ids take more bytes.
        for (int id = 1_000_000; id < 1_000_000 + brokers; id++) {
            BrokerImage broker = new BrokerImage(new BrokerId(id), 1, new Uuid(0, id), "broker-" + id, 9092, null);
            get(controller.registerBroker("castle", broker, SOON));
        }
        NewTopic huge = new NewTopic("huge", 10_000, brokers, Map.of(), Map.of());

        Outcome refused =
                get(controller.createTopics(List.of(huge), false, SOON)).get(0).outcome();

        assertThat(refused.error()).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(refused.message()).contains("more than 921600 bytes of metadata");
        assertThat(get(create(controller, "huge")).get(0).outcome()).isEqualTo(Outcome.DONE);
    }

    @Test
    void changesAreReportedAfterTheirCommitAndRefusalsAtOnce() {
        ControllerApi controller = startRegistered();
        replica.get().mode(MemoryReplica.Mode.HOLD);
        var created = create(controller, "orders");
        awaitAppends(2);
        assertThat(happened).extracting(Event::kind).containsExactly(EventKind.BROKER_REGISTERED);
        replica.get().commitHeld();
        get(created);
        get(create(controller, "orders"));

        assertThat(happened.get(1).kind()).isEqualTo(EventKind.TOPIC_CREATED);
        assertThat(happened.get(1).topic()).isEqualTo("orders");
        assertThat(happened.get(1).tookMs()).isNotNegative();
        assertThat(happened.get(2).kind()).isEqualTo(EventKind.REQUEST_REFUSED);
        assertThat(happened.get(2).cause()).startsWith("TOPIC_ALREADY_EXISTS: ");
    }

    @Test
    void requestsThatArriveDuringAnAppendShareTheNextOne() {
        ControllerApi controller = startRegistered();
        replica.get().mode(MemoryReplica.Mode.HOLD);

        var first = create(controller, "first");
        awaitAppends(2);
        TestProbe<Controller.Answer> answers = KIT.createTestProbe();
        IntStream.range(0, 20).forEach(i -> ask("other-" + i, answers));
        ask("other-0", answers);
        replica.get().commitHeld();

        assertThat(get(first).get(0).outcome()).isEqualTo(Outcome.DONE);
        IntStream.range(0, 20).forEach(i -> assertThat(error(answers)).isEqualTo(Errors.NONE));
        assertThat(error(answers)).isEqualTo(Errors.TOPIC_ALREADY_EXISTS);
        assertThat(replica.get().appends()).isEqualTo(3);
    }

    @Test
    void aRequestIsAnsweredOnlyAfterItsCommit() {
        ControllerApi controller = startRegistered();
        replica.get().mode(MemoryReplica.Mode.HOLD);

        var created = create(controller, "orders").toCompletableFuture();
        awaitAppends(2);

        assertThat(created).isNotDone();
        assertThat(cache.get().topics()).isEmpty();
        replica.get().commitHeld();
        assertThat(get(created).get(0).outcome()).isEqualTo(Outcome.DONE);
    }

    @Test
    void aTopicWhoseAppendFailedCanBeCreatedAgain() {
        ControllerApi controller = startRegistered();
        replica.get().refuseWith(Errors.KAFKA_STORAGE_ERROR);
        Outcome failed = get(create(controller, "orders")).get(0).outcome();
        assertThat(failed.error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
        assertThat(failed.message()).startsWith("The controller cannot write to its disk");

        replica.get().mode(MemoryReplica.Mode.COMMIT);

        assertThat(get(create(controller, "orders")).get(0).outcome()).isEqualTo(Outcome.DONE);
    }

    @Test
    void theOutcomeOfATimedOutAppendIsKnownBeforeTheNextDecision() {
        ControllerApi controller = startRegistered();
        replica.get().mode(MemoryReplica.Mode.TIME_OUT);
        assertThat(get(create(controller, "orders")).get(0).outcome().error()).isEqualTo(Errors.REQUEST_TIMED_OUT);

        var again = create(controller, "orders");
        replica.get().commitHeld();

        assertThat(get(again).get(0).outcome().error()).isEqualTo(Errors.TOPIC_ALREADY_EXISTS);
    }

    @Test
    void aFollowerRefusesRequestsAsNotController() {
        startRegistered();
        replica.get().follow();
        TestProbe<Controller.Answer> answers = KIT.createTestProbe();
        ask("orders", answers);

        assertThat(refusal(answers)).isEqualTo(Errors.NOT_CONTROLLER);
    }

    @Test
    void aRequestWaitsForAControllerUntilItsTimeout() {
        ControllerApi controller = startRegistered();
        replica.get().follow();

        assertThat(get(create(controller, "orders", SHORT)).get(0).outcome().error())
                .isEqualTo(Errors.NOT_CONTROLLER);
        assertThat(get(controller.allocateProducerIds(SELF.id(), SHORT)))
                .isEqualTo(ProducerIdBlock.refused(Errors.NOT_CONTROLLER));
        var patient = create(controller, "orders");
        replica.get().lead(2);

        assertThat(get(patient).get(0).outcome()).isEqualTo(Outcome.DONE);
    }

    @Test
    void theResponseWaitsUntilThisBrokersImageHasTheChange() {
        ControllerApi controller = startRegistered();
        behind.set(true);

        var created = create(controller, "orders").toCompletableFuture();
        Awaitility.await("the controller has created the topic")
                .until(() -> cache.get().topic("orders") != null);
        assertThat(get(create(controller, "other", SHORT)).get(0).outcome().error())
                .isEqualTo(Errors.REQUEST_TIMED_OUT);
        assertThat(created).isNotDone();
        behind.set(false);

        assertThat(get(created).get(0).outcome()).isEqualTo(Outcome.DONE);
    }

    @Test
    void aRequestTimesOutIfItsControllerDies() {
        ControllerApi controller = startRegistered();
        TestProbe<Controller.Command> dying = KIT.createTestProbe();
        location.set(new ControllerLocation(new BrokerId(2), 1, dying.ref()));
        var created = create(controller, "orders");
        dying.expectMessageClass(Controller.Ask.class);

        location.set(new ControllerLocation(SELF.id(), 2, theController.get()));

        assertThat(get(created).get(0).outcome().error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
        assertThat(cache.get().topics()).isEmpty();
    }

    @Test
    void idempotentRequestsAreRepeatedAtTheNextController() {
        ControllerApi controller = startRegistered();
        TestProbe<Controller.Command> dying = KIT.createTestProbe();
        location.set(new ControllerLocation(new BrokerId(2), 1, dying.ref()));
        var ids = controller.allocateProducerIds(SELF.id(), SOON);
        var changed = controller.changeConfigs(
                List.of(new ConfigChanges(
                        ConfigChanges.Target.BROKER,
                        "1",
                        List.of(new ConfigChanges.Change("follower.replication.throttled.rate", Op.SET, "1000")),
                        false)),
                false,
                SOON);
        dying.receiveSeveralMessages(2);

        location.set(new ControllerLocation(SELF.id(), 2, theController.get()));

        assertThat(get(ids).error()).isEqualTo(Errors.NONE);
        assertThat(get(changed)).containsExactly(Outcome.DONE);
    }

    @Test
    void aWriteThatTheNextLeaderMayCommitIsNotRepeated() {
        ControllerApi controller = startRegistered();
        replica.get().refuseWith(Errors.NOT_LEADER_OR_FOLLOWER);

        assertThat(get(create(controller, "orders")).get(0).outcome().error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
    }

    /** Rule C6: an append waits during a hand-over, and is then refused. */
    @Test
    void aControllerThatHasWrittenNothingRefersToItsSuccessor() {
        startRegistered();
        replica.get().refuseWith(ProduceResult.NOT_WRITTEN);
        TestProbe<Controller.Answer> answers = KIT.createTestProbe();

        ask("orders", answers);

        assertThat(refusal(answers)).isEqualTo(Errors.NOT_CONTROLLER);
    }

    @Test
    void aRequestGoesToTheNextControllerIfTheFormerOneRefusesItLate() {
        ControllerApi controller = startRegistered();
        TestProbe<Controller.Command> former = KIT.createTestProbe();
        location.set(new ControllerLocation(new BrokerId(2), 1, former.ref()));
        var created = create(controller, "orders");
        Controller.Ask ask = former.expectMessageClass(Controller.Ask.class);

        location.set(new ControllerLocation(SELF.id(), 2, theController.get()));
        former.expectNoMessage(SHORT); // meanwhile, the request learns of the new controller
        ask.replyTo()
                .tell(new Controller.Answer(
                        new ControllerAnswer.Refused(Outcome.refused(Errors.NOT_CONTROLLER, "handed over")), 0));

        assertThat(get(created).get(0).outcome()).isEqualTo(Outcome.DONE);
    }

    @Test
    void aBrokerOfAnotherClusterIsNotRegistered() {
        startRegistered();

        start(new BrokerImage(new BrokerId(2), 1, new Uuid(0, 2), "127.0.0.1", 9093, null), "tower");

        assertThat(registration.get())
                .failsWithin(SOON)
                .withThrowableThat()
                .withMessageContaining("the data of broker 2 belongs to another cluster")
                .withMessageContaining("castle");
    }

    @Test
    void aBrokerOfAnOlderVersionIsRefusedWithoutReadingTheMetadata() throws Exception {
        ControllerApi controller = startRegistered();
        assertThat(controller
                        .raiseFeatureLevel(FeatureLevel.NEWEST, SOON)
                        .toCompletableFuture()
                        .get())
                .isEqualTo(Outcome.DONE);

        Controller.Answer answer = AskPattern.<Controller.Command, Controller.Answer>ask(
                        theController.get(),
                        replyTo -> new Controller.Ask(
                                new ControllerRequest.RegisterBroker(
                                        "castle",
                                        new BrokerImage(new BrokerId(2), 1, new Uuid(0, 2), "127.0.0.1", 9093, null),
                                        0),
                                SOON,
                                replyTo,
                                null),
                        SOON,
                        KIT.scheduler())
                .toCompletableFuture()
                .get();

        assertThat(answer.reached())
                .as("the offset that the broker must reach before it accepts the refusal")
                .isZero();
        assertThat(answer.answer().toString())
                .contains("INCONSISTENT_CLUSTER_ID", "feature level " + FeatureLevel.NEWEST);
    }

    @Test
    void aControllerThatLeadsAgainAcceptsRequests() {
        ControllerApi controller = startRegistered();
        replica.get().follow();
        assertThat(get(create(controller, "orders", SHORT)).get(0).outcome().error())
                .isEqualTo(Errors.NOT_CONTROLLER);

        replica.get().lead(2);

        assertThat(get(create(controller, "orders")).get(0).outcome()).isEqualTo(Outcome.DONE);
    }

    @Test
    void requestsTimeOutIfTheReplicaStopsDuringTheirAppend() {
        ControllerApi controller = startRegistered();
        replica.get().mode(MemoryReplica.Mode.HOLD);
        var created = create(controller, "orders");
        awaitAppends(2);

        replica.set(null);

        assertThat(get(created).get(0).outcome().error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
    }

    @Test
    void aSlowRequestTimesOut() {
        ControllerApi controller = startRegistered();
        replica.get().mode(MemoryReplica.Mode.HOLD);

        assertThat(get(controller.deleteTopics(List.of(new Uuid(1, 1)), SOON))
                        .get(0)
                        .error())
                .isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        assertThat(get(controller.createTopics(List.of(NewTopic.withDefaults("orders")), false, Duration.ofMillis(20)))
                        .get(0)
                        .outcome()
                        .error())
                .isEqualTo(Errors.REQUEST_TIMED_OUT);
    }

    @Test
    void aRequestThatTimedOutInTheQueueIsNotExecuted() {
        ControllerApi controller = startRegistered();
        replica.get().mode(MemoryReplica.Mode.HOLD);
        var first = create(controller, "first");
        awaitAppends(2);
        var late = controller.createTopics(List.of(NewTopic.withDefaults("late")), false, Duration.ofMillis(20));
        assertThat(get(late).get(0).outcome().error()).isEqualTo(Errors.REQUEST_TIMED_OUT);

        nanos.addAndGet(Duration.ofMillis(21).toNanos());
        replica.get().commitHeld();
        assertThat(get(first).get(0).outcome()).isEqualTo(Outcome.DONE);

        assertThat(get(create(controller, "next")).get(0).outcome()).isEqualTo(Outcome.DONE);
        assertThat(cache.get().topics()).containsOnlyKeys("first", "next");
    }

    @Test
    void aBrokerForwardsALimitedNumberOfRequests() {
        ControllerApi controller = startRegistered();
        replica.get().follow();
        IntStream.range(0, RequestForwarder.REQUESTS_MAX).forEach(i -> create(controller, "topic-" + i));

        assertThat(get(create(controller, "tooMuch")).get(0).outcome().error())
                .isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED);
    }

    @Test
    void theQueueIsBounded() {
        ControllerApi controller = startRegistered();
        replica.get().mode(MemoryReplica.Mode.HOLD);
        var first = create(controller, "first");
        awaitAppends(2);

        TestProbe<Controller.Answer> answers = KIT.createTestProbe();
        IntStream.range(0, RequestQueue.REQUESTS_MAX).forEach(i -> ask("topic-" + i, answers));
        TestProbe<Controller.Answer> tooMuch = KIT.createTestProbe();
        ask("tooMuch", tooMuch);

        assertThat(refusal(tooMuch)).isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED);
        replica.get().commitHeld();
        assertThat(get(first).get(0).outcome()).isEqualTo(Outcome.DONE);
        IntStream.range(0, RequestQueue.REQUESTS_MAX)
                .forEach(i -> assertThat(error(answers)).isEqualTo(Errors.NONE));
    }

    /** Sends the request directly to the controller, so that the order is known. */
    private void ask(String topic, TestProbe<Controller.Answer> replyTo) {
        theController
                .get()
                .tell(new Controller.Ask(
                        new ControllerRequest.CreateTopics(List.of(NewTopic.withDefaults(topic)), false),
                        SOON,
                        replyTo.ref(),
                        null));
    }

    private static Errors refusal(TestProbe<Controller.Answer> answers) {
        return answers.receiveMessage(SOON).answer() instanceof ControllerAnswer.Refused refused
                ? refused.outcome().error()
                : Errors.NONE;
    }

    private static Errors error(TestProbe<Controller.Answer> answers) {
        return answers.receiveMessage(SOON).answer() instanceof ControllerAnswer.CreatedTopics created
                ? created.topics().get(0).outcome().error()
                : Errors.UNKNOWN_SERVER_ERROR;
    }

    @Test
    void aRequestForManyTopicsIsSplitIntoBatches() {
        ControllerApi controller = startRegistered();
        List<NewTopic> topics = IntStream.range(0, 3_000)
                .mapToObj(i -> NewTopic.withDefaults("x".repeat(240) + i))
                .toList();

        assertThat(get(controller.createTopics(topics, false, SOON)))
                .allMatch(created -> created.outcome().succeeded());

        assertThat(cache.get().topics()).hasSize(3_000);
        assertThat(replica.get().appends()).isGreaterThan(2);
    }

    @Test
    void aRestartedBrokerKeepsItsTopicsAndRegistersItsNewIncarnation() {
        ControllerApi controller = startRegistered();
        get(create(controller, "orders"));
        cache.set(MetadataImage.EMPTY);

        start(new BrokerImage(SELF.id(), 2, SELF.directory(), "127.0.0.1", 9093, null), "castle");

        Awaitility.await("the new incarnation registers")
                .until(() -> cache.get().brokers().containsKey(SELF.id())
                        && cache.get().brokers().get(SELF.id()).incarnation() == 2);
        assertThat(cache.get().topics()).containsOnlyKeys("orders");
    }

    /** Rule M8. */
    @Test
    void aSnapshotReplacesTheLogBeforeIt() {
        snapshotBytes = 2000;
        ControllerApi controller = startRegistered();
        createUntilTheStartMoves(controller);
        long small = replica.get().sizeBytes();
        MetadataImage before = cache.get();

        cache.set(MetadataImage.EMPTY);
        start(new BrokerImage(SELF.id(), 2, SELF.directory(), "127.0.0.1", 9093, null), "castle");

        Awaitility.await("a restarted broker reads the snapshot and the records after it")
                .until(() -> cache.get().brokers().containsKey(SELF.id())
                        && cache.get().brokers().get(SELF.id()).incarnation() == 2);
        assertThat(cache.get().topics()).isEqualTo(before.topics());
        assertThat(cache.get().clusterId()).isEqualTo("castle");
        for (int i = 0; i < 100; i++) {
            // Both brokers of this test publish into the same image, so it may lack the topic for a moment.
            CreatedTopic more = get(create(controller, "more-" + i)).get(0);
            get(controller.deleteTopics(List.of(more.topicId()), SOON));
        }
        assertThat(replica.get().sizeBytes()).isLessThan(3 * small + 3 * snapshotBytes);
    }

    private void createUntilTheStartMoves(ControllerApi controller) {
        for (int i = 0; replica.get().snapshot().logStartOffset() == 0; i++) {
            assertThat(i).as("topics without a snapshot").isLessThan(200);
            get(create(controller, "topic-" + i));
        }
    }

    @Test
    void anUncommittedSnapshotDeletesNothing() {
        snapshotBytes = 2000;
        ControllerApi controller = startRegistered();
        get(create(controller, "orders"));
        replica.get().mode(MemoryReplica.Mode.TIME_OUT);
        theController.get().tell(new Controller.SnapshotDue());
        awaitAppends(3);
        assertThat(replica.get().snapshot().logStartOffset()).isZero();
        replica.get().commitHeld();
        createUntilTheStartMoves(controller);
        assertThat(cache.get().topics()).containsKey("orders");
    }

    @Test
    void theInternalTopicsAreCreatedAfterOneSecondOfLeadership() {
        internalTopics = new InternalTopics(4, 3);
        ControllerApi controller = startRegistered();
        get(create(controller, "orders"));
        assertThat(cache.get().topics()).containsOnlyKeys("orders");

        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));

        Awaitility.await("the internal topics are created")
                .atMost(SOON)
                .untilAsserted(() -> assertThat(cache.get().topics())
                        .hasEntrySatisfying(
                                "__consumer_offsets",
                                topic -> assertThat(topic.partitions()).hasSize(4)));
    }

    /** Starts a controller, and waits until its broker has registered. */
    private ControllerApi startRegistered() {
        ControllerApi controller = start("castle");
        awaitRegistered();
        return controller;
    }

    private ControllerApi start(String clusterId) {
        return start(SELF, clusterId);
    }

    /** Starts a controller and a replayer, connected as in the server. */
    private ControllerApi start(BrokerImage self, String clusterId) {
        ActorRef<Controller.Command> controller = KIT.spawn(Controller.create(
                new ControllerSettings(
                        self.id(),
                        new TopicDefaults(1, 3, 1),
                        internalTopics,
                        BalanceMode.OFF,
                        List.of(self.id()),
                        Map.of(),
                        broker -> OptionalInt.of(FeatureLevel.NEWEST),
                        happened::add),
                replica::get,
                broker -> true,
                Clock.systemUTC(),
                nanos::get));
        started.add(controller);
        started.add(KIT.spawn(MetadataReplayer.create(replica::get, snapshotBytes, new MetadataReplayer.Listener() {
            @Override
            public void applied(MetadataImage image, List<MetadataRecord> records, long appliedOffset) {
                cache.set(image);
                changes.addAll(records);
                applied.set(appliedOffset);
                controller.tell(new Controller.Applied(image, appliedOffset));
            }

            @Override
            public void snapshotDue() {
                controller.tell(new Controller.SnapshotDue());
            }
        })));
        theController.set(controller);
        ActorRef<RequestForwarder.Command> forwarder =
                KIT.spawn(RequestForwarder.create(() -> location(controller), () -> behind.get() ? -1 : applied.get()));
        started.add(forwarder);
        ControllerApi client = new ControllerClient(forwarder, KIT.scheduler(), () -> FeatureLevel.NEWEST);
        CompletableFuture<Void> registered = new CompletableFuture<>();
        registration.set(registered);
        started.add(KIT.spawn(Registration.create(client, clusterId, self, permission, registered)));
        return client;
    }

    private @Nullable ControllerLocation location(ActorRef<Controller.Command> controller) {
        ControllerLocation said = location.get();
        MemoryReplica current = replica.get();
        if (said != null || current == null || !current.snapshot().leading()) {
            return said;
        }
        return new ControllerLocation(SELF.id(), current.snapshot().leaderEpoch(), controller);
    }

    private void awaitRegistered() {
        Awaitility.await("the broker registers")
                .until(() -> cache.get().brokers().containsKey(SELF.id()));
    }

    private void awaitAppends(int appends) {
        Awaitility.await("the append has begun").until(() -> replica.get().appends() == appends);
    }

    private static CompletionStage<List<CreatedTopic>> create(ControllerApi controller, String topic) {
        return create(controller, topic, SOON);
    }

    private static CompletionStage<List<CreatedTopic>> create(
            ControllerApi controller, String topic, Duration timeout) {
        return controller.createTopics(List.of(NewTopic.withDefaults(topic)), false, timeout);
    }

    private static <A> A get(CompletionStage<A> answer) {
        return answer.toCompletableFuture()
                .orTimeout(SOON.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}
