package barnabas.management.balance;

import static barnabas.management.balance.SamplePlans.busy;
import static barnabas.management.balance.SamplePlans.ids;
import static barnabas.management.balance.SamplePlans.move;
import static barnabas.management.balance.SamplePlans.orders;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.SerializationTestKit;
import akka.actor.typed.Props;
import akka.serialization.SerializationExtension;
import barnabas.balance.BrokerStatus;
import barnabas.balance.Move;
import barnabas.balance.Plan;
import barnabas.cli.CommandRun;
import barnabas.config.BalanceMode;
import barnabas.controller.ControllerApi;
import barnabas.management.FakePlans;
import barnabas.management.ManagementTestBase;
import barnabas.management.TestNode;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MoveReason;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import barnabas.model.PartitionId;
import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Proxy;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plan in the API, the console, the metrics and the command. Broker 1 is asked, and broker 2 is the controller. */
class BalanceRouteTest extends ManagementTestBase {
    private static final BrokerId TWO = new BrokerId(2);
    private static final FakePlans PLANS = new FakePlans();
    private static final MetadataImage BROKERS = Clusters.EMPTY
            .replay(new BrokerRegistered(new BrokerId(1), 1, new Uuid(0, 1), "127.0.0.1", 9092, null))
            .replay(new BrokerRegistered(TWO, 1, new Uuid(0, 2), "127.0.0.1", 9093, null));

    private final List<Object> released = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void startBrokerTwo() {
        var responder = BalanceResponder.create(
                PLANS, node.metadata, () -> CompletableFuture.completedFuture(List.of()), Runnable::run);
        node.responds(TWO, BalanceResponder.NAME, node.system.systemActorOf(responder, "two", Props.empty()));
    }

    @BeforeEach
    void brokerTwoHasAPlan() {
        node.metadata.publish(BROKERS);
        node.leaders.forget();
        node.leaders.leads(PartitionId.METADATA, 2, 1, 1, 2);
        node.plans.set(null);
        PLANS.set(busy());
        node.controller = (ControllerApi) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ControllerApi.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("onBehalfOf")) {
                        return proxy;
                    }
                    released.add(method.getName() + " " + arguments[0]);
                    return CompletableFuture.completedFuture(
                            arguments[0].equals("orders")
                                    ? Outcome.DONE
                                    : Outcome.refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, "unknown"));
                });
    }

    private static CommandRun run(String options) {
        return CommandRun.of("cluster balance -m 127.0.0.1:" + server.address().getPort() + options);
    }

    private static void assertRefused(int status, String words) {
        HttpResponse<String> response = node.get(server, "/api/balance");
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.body()).contains(words);
    }

    @Test
    void anyBrokerReturnsThePlanOfTheController() {
        JsonNode plan = node.json(server, "/api/balance");
        assertThat(plan.fieldNames())
                .toIterable()
                .containsExactly("mode", "paused", "totals", "moving", "moves", "stuck", "brokers");
        assertThat(plan.at("/moves/1").toString().replace('"', '\''))
                .isEqualTo(
                        "{'topic':'orders','partition':3,'from':[1,2,3],'to':[1,4,3],'leader':null,'bytes':1610612736,"
                                + "'reason':'replica-count','detail':'broker 2 has 36, broker 4 has 0'}");
        assertThat(plan.at("/brokers/0").toString().replace('"', '\''))
                .isEqualTo(
                        "{'id':1,'rack':'east','status':'up','draining':false,'noLeaders':false,'diskBytes':107374182400,"
                                + "'now':{'replicas':36,'leaders':12,'usedBytes':38654705664,'bytesIn':36000,'bytesOut':72000},"
                                + "'after':{'replicas':28,'leaders':9,'usedBytes':30064771072,'bytesIn':28000,'bytesOut':56000}}");
    }

    @Test
    void aLimitCutsTheListsButNotTheTotalsAndKeepsStuckRepairs() {
        JsonNode plan = node.json(server, "/api/balance?limit=1");
        assertThat(List.of(plan.at("/moving"), plan.at("/moves"), plan.at("/stuck")))
                .allMatch(list -> list.size() == 1);
        assertThat(plan.at("/totals/moves").asInt()).isEqualTo(3);
        assertThat(plan.at("/stuck/0/reason").asText()).isEqualTo("broker-gone");
    }

    @Test
    void thePlanIsANewOneUnlessTheLastWillDo() {
        PLANS.latest = SamplePlans.idle(BalanceMode.OFF);
        assertThat(node.json(server, "/api/balance").at("/mode").asText()).isEqualTo("on");
        assertThat(node.json(server, "/api/balance?cached=true").at("/mode").asText())
                .isEqualTo("off");
        PLANS.latest = null;
        assertThat(node.json(server, "/api/balance?cached=true").at("/mode").asText())
                .isEqualTo("on");
    }

    @Test
    void withoutAPlanTheResponseSaysWhy() {
        PLANS.set(null);
        assertRefused(503, "broker 2, has no plan yet");
        node.leaders.leads(PartitionId.METADATA, 3, 2, 3);
        assertRefused(503, "broker 3, does not answer");
        node.leaders.offline(3);
        assertRefused(503, "There is no controller");
        node.metadata.publish(Clusters.atLevel(2, BROKERS));
        assertRefused(409, "barnabas cluster finalize");
        node.controller = null;
        assertRefused(503, "still starting");
    }

    @Test
    void theLargestPlanFitsIntoAMessageBetweenBrokers() {
        Random random = new Random(1);
        String letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
        for (int length : new int[] {30, 249}) {
            Supplier<String> text = () -> random.ints(length, 0, letters.length())
                    .collect(StringBuilder::new, (all, at) -> all.append(letters.charAt(at)), StringBuilder::append)
                    .toString();
            List<Move> moves = Stream.generate(() -> new Move(
                            new PartitionId(text.get(), random.nextInt(10_000), Uuid.ZERO_UUID),
                            0,
                            ids(random.ints(3, 0, 1000).toArray()),
                            ids(random.ints(3, 0, 1000).toArray()),
                            null,
                            random.nextInt(Integer.MAX_VALUE),
                            MoveReason.RACK,
                            text.get()))
                    .limit(10_000)
                    .toList();
            Plan plan = new Plan(
                    BalanceMode.ON,
                    null,
                    moves.stream()
                            .map(m -> new Plan.Moving(
                                    m.partition(), m.from(), m.to(), m.bytes(), null, SamplePlans.JUST_BEGUN))
                            .toList(),
                    moves,
                    moves.stream()
                            .map(m -> new Plan.Stuck(m.partition(), m.reason(), m.detail()))
                            .toList(),
                    IntStream.range(0, 1024)
                            .mapToObj(id -> SamplePlans.broker(id, BrokerStatus.UP, id, 2 * id))
                            .toList(),
                    0);
            byte[] message = SerializationExtension.get(node.system)
                    .serialize(new BalanceResponder.PlanReport(SamplePlans.view(plan)))
                    .get();
            long frame =
                    node.system.settings().config().getBytes("akka.remote.artery.advanced.maximum-large-frame-size");
            assertThat((long) message.length).isLessThan(frame - 4096);
        }
    }

    @Test
    void messagesBetweenBrokersAreSerializable() {
        SerializationTestKit wire = new SerializationTestKit(node.system);
        wire.verifySerialization(new BalanceResponder.AskPlan(5, true, node.system.deadLetters()), true);
        wire.verifySerialization(new BalanceResponder.PlanReport(SamplePlans.view(busy())), true);
        wire.verifySerialization(new BalanceResponder.PlanReport(null), true);
        wire.verifySerialization(new BalanceResponder.AskSeeds(node.system.deadLetters()), true);
        wire.verifySerialization(new BalanceResponder.SeedReport(List.of("log-3:8558")), true);
    }

    @Test
    void eachBrokerReportsTheSeedsThatDoNotAnswerIt() {
        assertThat(node.get(server, "/api/cluster/seeds").body().replace('"', '\''))
                .isEqualTo(
                        "{'brokers':[{'broker':1,'unanswered':['log-3:8558']},{'broker':2,'unanswered':[]}],'silent':[]}");
    }

    @Test
    void onlyTheControllersBrokerCountsMovesByReason() {
        assertThat(node.get(server, "/metrics").body())
                .contains("kafka_brokers")
                .doesNotContain("barnabas_balance");
        node.plans.latest = busy();
        assertThat(node.get(server, "/metrics").body().lines())
                .contains(
                        "barnabas_balance_info{mode=\"on\"} 1",
                        "barnabas_balance_planned{reason=\"replica-count\"} 1.0",
                        "barnabas_balance_planned{reason=\"rack\"} 0.0",
                        "barnabas_balance_moving{reason=\"broker-gone\"} 1.0",
                        "barnabas_balance_moving{reason=\"operator\"} 1.0",
                        "barnabas_balance_stuck{reason=\"disk-use\"} 1.0",
                        "barnabas_balance_gone_brokers 1.0");
    }

    @Test
    void theConsoleShowsLoadsMovesAndWhatIsStuck() {
        String page = node.get(server, "/balance").body();
        assertThat(page).contains("<a href=\"/topics/orders\">orders-3</a>", "no majority in &lt;east&gt;");
        assertThat(page.replaceAll("<[^>]*>", " ").replaceAll("\\s+", " "))
                .contains(
                        "Paused: evening out begins in 90 s.",
                        "Broker 1 ✓ up east 36 → afterwards 28 12 → afterwards 9 36 GiB → afterwards 28 GiB 100 GiB",
                        "Broker 3 ✕ gone",
                        "orders-1 2, 1 2, 4 0 B 20 GiB an operator",
                        "vote on the metadata 1, 2, 3 1, 2, 4",
                        "orders-4 1, 2 leader 2 – leader-count: broker 1 leads 20");
    }

    @Test
    void theConsoleShowsTheBeginningOfALongPlan() {
        PLANS.set(SamplePlans.of(
                BalanceMode.OFF,
                Plan.heldBy("off"),
                IntStream.range(0, 1200)
                        .mapToObj(number -> move(orders(number), "uneven"))
                        .toList()));
        assertThat(node.get(server, "/balance").body())
                .contains("The mode off holds moves back", "orders-99<", "Not shown: 1,100 of 1,200.")
                .doesNotContain("orders-100<");
    }

    @Test
    void withoutAControllerTheConsoleSaysSoAndContinuesToRefresh() {
        node.leaders.leaderless(PartitionId.METADATA);
        assertThat(node.get(server, "/balance").body()).contains("There is no controller", "hx-get=\"/balance\"");
    }

    @Test
    void theCommandShowsThePlan() {
        assertThat(run("").succeeded()).isEqualTo("""
                        mode on, 3 moves, 2 under way, 0 B of 23 GiB copied, about 52 s, 2 stuck; replicas per broker 0 to 36 now, 26 to 28 afterwards
                        Paused: evening out begins in 90 s.
                        Broker 3 is gone. It has 2 replicas.
                        PARTITION        FROM   TO        SIZE     REASON
                        (metadata vote)  1,2,3  1,2,4     0 B      broker-gone: broker 3 is gone
                        orders-3         1,2,3  1,4,3     1.5 GiB  replica-count: broker 2 has 36, broker 4 has 0
                        orders-4         1,2    leader 2  -        leader-count: broker 1 leads 20

                        Under way:
                        PARTITION  FROM   TO     COPIED  SIZE     REASON
                        orders-0   1,2,3  1,2,4  0 B     1.0 GiB  broker-gone
                        orders-1   2,1    2,4    0 B     20 GiB   an operator's reassignment

                        Stuck:
                        PARTITION  REASON
                        orders-5   broker-gone: no majority in <east>
                        -          disk-use: broker 1 uses 40 %
                        """);
        assertThat(run(" --limit 1").succeeded()).contains("... and 2 more\n");
        assertThat(run(" --format json").succeeded())
                .isEqualTo(node.get(server, "/api/balance").body() + "\n");
    }

    @Test
    void theCommandWaitsWhileThereIsNoPlan() {
        PLANS.set(SamplePlans.of(BalanceMode.ON, null, List.of()));
        PLANS.withoutNext.set(1);
        CommandRun run = run(" --wait");
        assertThat(run.succeeded()).isEqualTo("mode on, no moves planned; replicas per broker 3\n");
        assertThat(run.err()).startsWith("Waiting for a plan. The controller, broker 2, has no plan yet.");
    }

    @ParameterizedTest
    @CsvSource({"' --wait'", "' --mode on'", "' --release orders'"})
    void belowLevelThreeTheCommandFailsAtOnceAndChangesNothing(String option) {
        node.metadata.publish(Clusters.atLevel(2, BROKERS));
        CommandRun run = run(option);
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("Balancing needs feature level 3");
        assertThat(released).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"' --mode all --release orders', is not one of off", "' --limit 0', from 1 to 10000"})
    void aWrongOptionIsRefusedBeforeAnyChange(String options, String words) {
        CommandRun run = run(options);
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(words);
        assertThat(released).isEmpty();
    }

    @Test
    void theCommandReleasesATopic() {
        assertThat(run(" --release orders").succeeded())
                .startsWith("The balancer may move all partitions of orders now.");
        assertThat(released).containsExactly("releasePlacements orders");
        assertThat(run(" --release other").err()).contains("There is no topic 'other'.");
    }

    @Test
    void aReleaseMustNameATopic() {
        HttpResponse<String> response =
                node.post(server, "/api/balance/release", "application/json", "{\"name\":\"orders\"}");
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(TestNode.json(response).at("/ignored/0").asText()).isEqualTo("name");
    }
}
