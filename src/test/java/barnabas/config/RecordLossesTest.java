package barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.config.RecordLosses.Partition;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The partition has 100 records and 2,000 bytes. Where a test shortens the retention time, 40 records are too old. */
class RecordLossesTest {
    private static final Partition FILLED = new Partition(10, 50, 110, 2000L);

    private static RecordLosses change(String before, String after) {
        return new RecordLosses(settings(before), settings(after));
    }

    private static TopicSettings settings(String given) {
        return TopicConfigs.settings(
                Stream.of(given.split(" ", -1))
                        .filter(each -> !each.isEmpty())
                        .collect(Collectors.toMap(each -> each.split("=", 2)[0], each -> each.split("=", 2)[1])),
                new BrokerConfigLayers(Map.of(), Map.of(), Map.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | retention.ms=7 | older than 7ms. The topic has about 40 of them",
                "retention.ms=-1 | '' | older than 7d",
                "cleanup.policy=compact | cleanup.policy=compact,delete | older than 7d",
                "'' | retention.bytes=1024 | larger than 1 KiB",
                "remote.storage.enable=true | remote.storage.enable=true retention.bytes=4096 | larger than 4 KiB",
                "'' | cleanup.policy=compact | Compaction will delete",
                "cleanup.policy=compact min.compaction.lag.ms=8 | cleanup.policy=compact | Compaction will delete",
                "remote.storage.enable=true | remote.log.delete.on.disable=true | only in the store"
            })
    void aChangeThatDeletesRecordsSaysWhich(String before, String after, String sentence) {
        assertThat(change(before, after).describe(List.of(FILLED), 0))
                .singleElement()
                .asString()
                .contains(sentence);
        assertThat(change(before, after).describe(List.of(new Partition(10, 10, 10, 0L)), 0))
                .isEmpty();
        assertThat(change(before, after).describe(List.of(), 1))
                .singleElement()
                .asString()
                .contains("cannot be checked now: 1 of 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "retention.ms=7 | retention.ms=8",
                "'' | retention.ms=-1",
                "'' | retention.bytes=2000",
                "cleanup.policy=compact | cleanup.policy=compact retention.ms=7",
                "'' | max.message.bytes=7"
            })
    void otherChangesNeedNoQuestion(String before, String after) {
        assertThat(change(before, after).describe(List.of(FILLED), 0)).isEmpty();
    }
}
