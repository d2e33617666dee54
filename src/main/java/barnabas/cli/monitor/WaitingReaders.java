package barnabas.cli.monitor;

import barnabas.cli.common.PartitionName;
import barnabas.management.doctor.ApiReader;
import barnabas.management.tiering.TieringViews.TieredPartition;
import barnabas.management.tiering.TieringViews.TieredTopic;
import barnabas.management.tiering.WaitingReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;

/** The lines of {@code barnabas why} on readers that wait for the store of tiered topics (rule U36). */
record WaitingReaders(ApiReader api) {
    private static final int TOPICS_MAX = 20;
    private static final int PARTITIONS_MAX = 1000;
    private static final int NAMED_MAX = 5;

    String of(PartitionName partition) throws InterruptedException {
        String after = partition.partition() == 0 ? "" : "&after=" + (partition.partition() - 1);
        return lines(partition.topic(), "limit=1" + after);
    }

    String ofTopics(Collection<String> topics) throws InterruptedException {
        StringBuilder text = new StringBuilder();
        for (String topic : topics.stream().distinct().limit(TOPICS_MAX).toList()) {
            text.append(lines(topic, "limit=" + PARTITIONS_MAX));
        }
        return text.toString();
    }

    private String lines(String topic, String query) throws InterruptedException {
        StringBuilder text = new StringBuilder();
        partitions(topic, query).stream()
                .filter(partition -> partition.readerWaitsFor() != null)
                .limit(NAMED_MAX)
                .map(WaitingReader::of)
                .forEach(reader -> text.append("Problem: " + reader.finding() + ": " + reader.remedy() + ".\n"));
        return text.toString();
    }

    /** Empty if the topic is gone, the user may not describe it, or the broker is too old for tiered storage. */
    private List<TieredPartition> partitions(String topic, String query) throws InterruptedException {
        String path = "/api/topics/" + URLEncoder.encode(topic, StandardCharsets.UTF_8) + "/tiering?" + query;
        try {
            return api.get(path, TieredTopic.class).partitions();
        } catch (ApiReader.RequestFailed unavailable) {
            return List.of();
        }
    }
}
