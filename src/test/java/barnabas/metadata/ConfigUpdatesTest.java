package barnabas.metadata;

import static barnabas.metadata.ConfigChanges.Op.APPEND;
import static barnabas.metadata.ConfigChanges.Op.DELETE;
import static barnabas.metadata.ConfigChanges.Op.SET;
import static barnabas.metadata.ConfigChanges.Op.SUBTRACT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import barnabas.metadata.ConfigChanges.Change;
import barnabas.metadata.ConfigChanges.Target;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ConfigUpdatesTest {
    /** All brokers run this version. */
    private static final FeatureSupport ALL_NEW = broker -> OptionalInt.of(FeatureLevel.NEWEST);

    private static final MetadataImage IMAGE =
            Clusters.withTopic(Clusters.of(1), "orders", 1, Map.of("retention.ms", "7", "cleanup.policy", "compact"));

    @Test
    void setAndDeleteChangeOnlyTheirKeys() {
        assertThat(topicAfter(
                        incremental(new Change("retention.bytes", SET, "9"), new Change("retention.ms", DELETE, null))))
                .isEqualTo(Map.of("retention.bytes", "9", "cleanup.policy", "compact"));
    }

    @Test
    void appendAndSubtractChangeListsWithoutDuplicates() {
        assertThat(topicAfter(incremental(new Change("cleanup.policy", APPEND, "delete,compact"))))
                .containsEntry("cleanup.policy", "compact,delete");
        assertThat(topicAfter(incremental(new Change("cleanup.policy", SUBTRACT, "delete"))))
                .containsEntry("cleanup.policy", "compact");
    }

    @Test
    void appendToAnUnsetKeyExtendsTheDefault() {
        MetadataImage image = Clusters.withTopic(Clusters.of(1), "orders", 1, Map.of());
        Decision<List<Outcome>> decision = new ConfigUpdates(image, Map.of(), ALL_NEW)
                .decide(List.of(incremental(new Change("cleanup.policy", APPEND, "compact"))), false);

        assertThat(Clusters.after(image, decision).topic("orders").configs())
                .containsEntry("cleanup.policy", "delete,compact");
    }

    @Test
    void alterConfigsRemovesTheKeysThatItDoesNotContain() {
        assertThat(topicAfter(
                        new ConfigChanges(Target.TOPIC, "orders", List.of(new Change("retention.ms", SET, "8")), true)))
                .isEqualTo(Map.of("retention.ms", "8"));
    }

    @ParameterizedTest
    @CsvSource({
        "5, max.decompressed.message.bytes, 1048576",
        "5, max.connections.per.ip.overrides, 10.0.0.7:0",
        "6, max.connection.creation.rate, 100",
        "6, remote.log.manager.copy.max.bytes.per.second, 1000000"
    })
    void aLimitThatABrokerWouldIgnoreIsRefusedAndAStoredOneBlocksNothing(int level, String name, String value) {
        MetadataImage image = Clusters.atLevel(level, IMAGE);
        Function<Change, List<ConfigChanges>> ofCluster =
                change -> List.of(new ConfigChanges(Target.BROKER, "", List.of(change), false));

        assertThat(new ConfigUpdates(image, Map.of(), ALL_NEW)
                        .decide(ofCluster.apply(new Change(name, SET, value)), false)
                        .answer())
                .extracting(Outcome::error)
                .containsExactly(Errors.INVALID_CONFIG);
        assertThat(new ConfigUpdates(Clusters.withSetting(image, name, value), Map.of(), ALL_NEW)
                        .decide(ofCluster.apply(new Change("log.retention.ms", SET, "-1")), false)
                        .answer())
                .containsExactly(Outcome.DONE);
    }

    @Test
    void anUpdateWithoutChangesWritesNoRecord() {
        assertThat(decide(incremental(new Change("retention.ms", SET, "7"))))
                .isEqualTo(Decision.withoutRecords(List.of(Outcome.DONE)));
    }

    @Test
    void validateOnlyWritesNoRecord() {
        assertThat(new ConfigUpdates(IMAGE, Map.of(), ALL_NEW)
                        .decide(List.of(incremental(new Change("retention.ms", SET, "8"))), true))
                .isEqualTo(Decision.withoutRecords(List.of(Outcome.DONE)));
    }

    @Test
    void topicDefaultsCanChangeForAllBrokersOrForOne() {
        Change change = new Change("log.retention.ms", SET, "5");
        MetadataImage forAll = Clusters.after(IMAGE, decide(broker("", change)));
        MetadataImage forOne = Clusters.after(IMAGE, decide(broker("1", change)));

        assertThat(forAll.clusterConfigs()).isEqualTo(Map.of("log.retention.ms", "5"));
        assertThat(forOne.brokerConfigs(new BrokerId(1))).isEqualTo(Map.of("log.retention.ms", "5"));
    }

    @Test
    void aDuplicateResourceIsRefusedBothTimes() {
        ConfigChanges once = incremental(new Change("retention.ms", SET, "8"));

        assertThat(new ConfigUpdates(IMAGE, Map.of(), ALL_NEW).decide(List.of(once, once), false))
                .isEqualTo(Decision.withoutRecords(List.of(
                        Outcome.refused(Errors.INVALID_REQUEST, "The request names this resource more than once."),
                        Outcome.refused(Errors.INVALID_REQUEST, "The request names this resource more than once."))));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void invalidChangesAreRefusedWithTheReason(ConfigChanges changes, Errors error, String message) {
        Decision<List<Outcome>> decision = decide(changes);

        assertThat(decision.records()).isEmpty();
        assertThat(decision.answer().get(0).error()).isEqualTo(error);
        assertThat(decision.answer().get(0).message()).contains(message);
    }

    static Stream<Arguments> refusals() {
        Change fine = new Change("retention.ms", SET, "8");
        return Stream.of(
                arguments(topic("none", fine), Errors.UNKNOWN_TOPIC_OR_PARTITION, "There is no topic 'none'."),
                arguments(topic("", fine), Errors.INVALID_TOPIC_EXCEPTION, "empty"),
                arguments(
                        incremental(fine, new Change("retention.bytes", SET, "lots")),
                        Errors.INVALID_CONFIG,
                        "retention.bytes"),
                arguments(incremental(new Change("flavour", SET, "plum")), Errors.INVALID_CONFIG, "flavour"),
                arguments(incremental(new Change("flavour", APPEND, "plum")), Errors.INVALID_CONFIG, "needs a list"),
                arguments(
                        incremental(new Change("retention.ms", APPEND, "1")),
                        Errors.INVALID_CONFIG,
                        "APPEND needs a list, and retention.ms is none."),
                arguments(incremental(new Change("retention.ms", SET, null)), Errors.INVALID_REQUEST, "needs a value"),
                arguments(incremental(fine, fine), Errors.INVALID_REQUEST, "one setting more than once"),
                arguments(broker("9", fine), Errors.BROKER_ID_NOT_REGISTERED, "There is no broker 9."),
                arguments(broker("-1", fine), Errors.INVALID_REQUEST, "negative"),
                arguments(broker("one", fine), Errors.INVALID_REQUEST, "which is a number"),
                arguments(broker("1", fine), Errors.INVALID_CONFIG, "use log.retention.ms for all topics"),
                arguments(
                        broker("1", new Change("broker.id", SET, "2")),
                        Errors.INVALID_CONFIG,
                        "broker.id cannot be changed"),
                arguments(
                        broker("1", new Change("log.retention.hours", SET, "2")),
                        Errors.INVALID_CONFIG,
                        "log.retention.hours cannot be changed"),
                arguments(
                        broker("1", new Change("listener.name.plaintext.ssl.keystore.location", SET, "/k")),
                        Errors.INVALID_CONFIG,
                        "cannot be changed while the broker runs"),
                arguments(broker("1", new Change("max.connections", SET, "0")), Errors.INVALID_CONFIG, "at least 1"),
                arguments(
                        broker("1", new Change("log.cleaner.threads", SET, "many")),
                        Errors.INVALID_CONFIG,
                        "Not a number"),
                arguments(
                        broker("1", new Change("note", SET, "x".repeat(1025))),
                        Errors.INVALID_CONFIG,
                        "1024 characters"));
    }

    @Test
    void unknownConfigsOfABrokerAreStored() {
        MetadataImage after = Clusters.after(IMAGE, decide(broker("1", new Change("tool.note", SET, "seen"))));

        assertThat(after.brokerConfigs(new BrokerId(1))).isEqualTo(Map.of("tool.note", "seen"));
    }

    /** As the controller, it would refuse every further change for the broker. */
    @Test
    void aConfigThatIsNewToABrokerIsRefusedUntilItsUpgrade() {
        FeatureSupport oneIsOld = broker -> OptionalInt.of(FeatureLevel.FIRST);
        ConfigChanges threads = broker("", new Change("log.cleaner.threads", SET, "2"));
        ConfigChanges retention = broker("1", new Change("log.retention.ms", SET, "5"));

        Decision<List<Outcome>> decision =
                new ConfigUpdates(IMAGE, Map.of(), oneIsOld).decide(List.of(threads, retention), false);

        assertThat(decision.answer().get(0).message()).contains("Upgrade broker 1 before you set log.cleaner.threads");
        assertThat(decision.answer().get(1).succeeded()).isTrue();
        MetadataImage set = Clusters.after(IMAGE, decide(threads));
        assertThat(new ConfigUpdates(set, Map.of(), oneIsOld)
                        .decide(List.of(broker("", new Change("log.cleaner.threads", DELETE, null))), false)
                        .answer())
                .containsExactly(Outcome.DONE);
    }

    @Test
    void timeoutsCanBeSetAndRemovedForAGroupThatDoesNotExist() {
        MetadataImage set = Clusters.after(
                IMAGE, decide(group("billing", new Change("consumer.session.timeout.ms", SET, "50000"))));
        MetadataImage back = Clusters.after(
                set,
                new ConfigUpdates(set, Map.of(), ALL_NEW)
                        .decide(
                                List.of(group("billing", new Change("consumer.session.timeout.ms", DELETE, null))),
                                false));

        assertThat(set.groupConfigs("billing")).isEqualTo(Map.of("consumer.session.timeout.ms", "50000"));
        assertThat(back.configuredGroups()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "consumer.session.timeout.ms, 44999, must not be below group.consumer.min.session.timeout.ms",
        "consumer.session.timeout.ms, 60001, must not be above group.consumer.max.session.timeout.ms",
        "consumer.heartbeat.interval.ms, 4999, must not be below group.consumer.min.heartbeat.interval.ms",
        "consumer.heartbeat.interval.ms, 15001, must not be above group.consumer.max.heartbeat.interval.ms",
        "consumer.heartbeat.interval.ms, soon, Not a number of type INT",
        "streams.session.timeout.ms, 50000, Groups have no setting streams.session.timeout.ms"
    })
    void timeoutsOfAGroupMustBeWithinTheNodesLimits(String key, String value, String message) {
        Decision<List<Outcome>> decision = decide(group("billing", new Change(key, SET, value)));

        assertThat(decision.records()).isEmpty();
        assertThat(decision.answer().get(0).error()).isEqualTo(Errors.INVALID_CONFIG);
        assertThat(decision.answer().get(0).message()).contains(message);
    }

    @Test
    void theSessionTimeoutMustExceedTheHeartbeatInterval() {
        Map<String, String> node = Map.of("group.consumer.min.session.timeout.ms", "6000");
        Decision<List<Outcome>> decision = new ConfigUpdates(IMAGE, node, ALL_NEW)
                .decide(
                        List.of(group(
                                "billing",
                                new Change("consumer.session.timeout.ms", SET, "10000"),
                                new Change("consumer.heartbeat.interval.ms", SET, "10000"))),
                        false);

        assertThat(decision.answer().get(0).message())
                .isEqualTo("consumer.session.timeout.ms must be above consumer.heartbeat.interval.ms");
    }

    @Test
    void timeoutsCannotBeSetForAllGroupsTogether() {
        assertThat(decide(group("", new Change("consumer.session.timeout.ms", SET, "50000")))
                        .answer())
                .containsExactly(
                        Outcome.refused(Errors.INVALID_REQUEST, "Name a group: there are no settings for all groups."));
    }

    private static Map<String, String> topicAfter(ConfigChanges changes) {
        return Clusters.after(IMAGE, decide(changes)).topic("orders").configs();
    }

    private static Decision<List<Outcome>> decide(ConfigChanges changes) {
        return new ConfigUpdates(IMAGE, Map.of(), ALL_NEW).decide(List.of(changes), false);
    }

    private static ConfigChanges incremental(Change... changes) {
        return topic("orders", changes);
    }

    private static ConfigChanges topic(String name, Change... changes) {
        return new ConfigChanges(Target.TOPIC, name, List.of(changes), false);
    }

    private static ConfigChanges group(String id, Change... changes) {
        return new ConfigChanges(Target.GROUP, id, List.of(changes), false);
    }

    private static ConfigChanges broker(String name, Change... changes) {
        return new ConfigChanges(Target.BROKER, name, List.of(changes), false);
    }
}
