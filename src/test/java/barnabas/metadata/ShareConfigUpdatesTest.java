package barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.ConfigChanges.Change;
import barnabas.metadata.ConfigChanges.Op;
import barnabas.metadata.ConfigChanges.Target;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which settings of share groups the controller accepts. */
class ShareConfigUpdatesTest {
    private MetadataImage image = atLevel(FeatureLevel.QUEUES);

    private static MetadataImage atLevel(int level) {
        return Clusters.withTopic(Clusters.of(1), "orders", 1, Map.of())
                .replay(new MetadataRecord.FeatureLevelRaised(level));
    }

    private Outcome set(Target target, String name, String key, String value) {
        Decision<List<Outcome>> decision = new ConfigUpdates(
                        image, Map.of(), broker -> OptionalInt.of(FeatureLevel.NEWEST))
                .decide(
                        List.of(new ConfigChanges(target, name, List.of(new Change(key, Op.SET, value)), false)),
                        false);
        image = Clusters.after(image, decision);
        return decision.answer().get(0);
    }

    @ParameterizedTest
    @CsvSource({
        "share.auto.offset.reset, by_duration:P1DT2H",
        "share.record.lock.duration.ms, 15000",
        "share.record.lock.duration.ms, 60000",
        "share.delivery.count.limit, 2",
        "share.delivery.count.limit, 10",
        "share.partition.max.record.locks, 100",
        "share.partition.max.record.locks, 4000",
        "share.session.timeout.ms, 60000",
        "errors.deadletterqueue.topic.name, dlq.not-there-yet",
        "errors.deadletterqueue.topic.name, ''",
        "barnabas.share.backoff.ms, 60000",
        "barnabas.share.backoff.max.ms, 86400000"
    })
    void aValueWithinItsBoundsIsStored(String key, String value) {
        assertThat(set(Target.GROUP, "workers", key, value)).isEqualTo(Outcome.DONE);
        assertThat(image.groupConfigs("workers")).isEqualTo(Map.of(key, value));
    }

    @ParameterizedTest
    @CsvSource({
        "share.auto.offset.reset, none, 'use earliest, latest, or a duration'",
        "share.auto.offset.reset, by_duration:1h, by_duration:PT1H",
        "share.auto.offset.reset, by_duration:-PT1H, by_duration:PT1H",
        "share.auto.offset.reset, by_duration:P99999999999999D, by_duration:PT1H",
        "share.isolation.level, serializable, 'read_committed, read_uncommitted'",
        "share.record.lock.duration.ms, 14999, must not be below group.share.min.record.lock.duration.ms (15000)",
        "share.record.lock.duration.ms, 60001, must not be above group.share.max.record.lock.duration.ms (60000)",
        "share.delivery.count.limit, 1, at least 2",
        "share.delivery.count.limit, 11, must not be above group.share.max.delivery.count.limit (10)",
        "share.partition.max.record.locks, 4001, must not be above group.share.max.partition.max.record.locks (4000)",
        "share.session.timeout.ms, 44999, must not be below group.share.min.session.timeout.ms (45000)",
        "share.heartbeat.interval.ms, 15001, must not be above group.share.max.heartbeat.interval.ms (15000)",
        "share.renew.acknowledge.enable, perhaps, true or false",
        "errors.deadletterqueue.topic.name, orders, must begin with 'dlq.'",
        "errors.deadletterqueue.topic.name, __consumer_offsets, must not begin with '__'",
        "errors.deadletterqueue.topic.name, dlq.a b, 'errors.deadletterqueue.topic.name: '",
        "barnabas.share.order, partition, 'none, key'",
        "barnabas.share.backoff.ms, -2, at least -1",
        "barnabas.share.backoff.ms, 60001, must not be above barnabas.share.backoff.max.ms (60000)",
        "barnabas.share.backoff.max.ms, 86400001, no more than 86400000",
        "barnabas.share.delay.ms, 9223372036854775807, no more than"
    })
    void aWrongValueIsRefusedWithWhatIsAllowed(String key, String value, String message) {
        Outcome outcome = set(Target.GROUP, "workers", key, value);

        assertThat(outcome.error()).isEqualTo(Errors.INVALID_CONFIG);
        assertThat(outcome.message()).contains(key, message);
        assertThat(image.configuredGroups()).isEmpty();
    }

    /** Rule Q28. */
    @Test
    void theDefaultBackOffCanBeNamedOnlyWhenAllBrokersKnowIt() {
        MetadataImage old = Clusters.atLevel(5, Clusters.of(1));

        assertThat(ConfigUpdates.validateLevel(old, Map.of("barnabas.share.backoff.ms", "-1"))
                        .message())
                .contains("needs feature level 6");
        assertThat(ConfigUpdates.validateLevel(old, Map.of("barnabas.share.backoff.ms", "0")))
                .isEqualTo(Outcome.DONE);
    }

    @Test
    void withoutAPrefixOnlyInternalNamesAreRefusedForDeadLetters() {
        assertThat(set(Target.BROKER, "", "errors.deadletterqueue.topic.name.prefix", ""))
                .isEqualTo(Outcome.DONE);

        assertThat(set(Target.GROUP, "workers", "errors.deadletterqueue.topic.name", "failed"))
                .isEqualTo(Outcome.DONE);
        assertThat(set(Target.GROUP, "workers", "errors.deadletterqueue.topic.name", "__failed")
                        .error())
                .isEqualTo(Errors.INVALID_CONFIG);
    }

    /** Rule Q1. */
    @ParameterizedTest
    @CsvSource({
        "GROUP, workers, barnabas.share.delay.headers",
        "TOPIC, orders, errors.deadletterqueue.group.enable",
        "BROKER, '', errors.deadletterqueue.auto.create.topics.enable"
    })
    void theSettingsNeedFeatureLevelThree(Target target, String name, String key) {
        assertThat(set(target, name, key, "true")).isEqualTo(Outcome.DONE);
        image = atLevel(2);

        assertThat(set(target, name, key, "true").message()).startsWith(key + " needs feature level 3");
    }

    @Test
    void aTopicForDeadLettersCannotBeCreatedBelowFeatureLevelThree() {
        List<NewTopic> topic =
                List.of(new NewTopic("dlq.a", 1, 1, Map.of(), Map.of("errors.deadletterqueue.group.enable", "true")));

        assertThat(Clusters.creation(image).decide(topic, false).answer().get(0).outcome())
                .isEqualTo(Outcome.DONE);
        assertThat(Clusters.creation(atLevel(2))
                        .decide(topic, false)
                        .answer()
                        .get(0)
                        .outcome()
                        .message())
                .contains("needs feature level 3");
    }
}
