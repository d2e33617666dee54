package barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.BrokerId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class ReplicaPlacerTest {
    @Property(tries = 200)
    void withoutRacksLeadersAndReplicasAreSpreadEvenly(
            @ForAll @IntRange(min = 1, max = 9) int brokers,
            @ForAll @IntRange(min = 1, max = 9) int wanted,
            @ForAll @IntRange(min = 1, max = 60) int partitions,
            @ForAll long seed) {
        int replicationFactor = Math.min(wanted, brokers);

        List<List<BrokerId>> placed = place(racks(brokers, 1), replicationFactor, partitions, seed);

        assertThat(spread(placed.stream().map(places -> places.get(0)).toList(), brokers))
                .isLessThanOrEqualTo(1);
        assertThat(spread(placed.stream().flatMap(List::stream).toList(), brokers))
                .isLessThanOrEqualTo(1);
    }

    @Property(tries = 200)
    void replicasAreOnDifferentBrokersAndOnAsManyRacksAsPossible(
            @ForAll @IntRange(min = 1, max = 12) int brokers,
            @ForAll @IntRange(min = 1, max = 4) int racks,
            @ForAll @IntRange(min = 1, max = 5) int wanted,
            @ForAll long seed) {
        List<BrokerImage> images = racks(brokers, racks);
        int replicationFactor = Math.min(wanted, brokers);
        Map<BrokerId, String> rackOf = new HashMap<>();
        images.forEach(broker -> rackOf.put(broker.id(), broker.rack()));
        int racksThere = new HashSet<>(rackOf.values()).size();

        for (List<BrokerId> places : place(images, replicationFactor, 20, seed)) {
            assertThat(places).doesNotHaveDuplicates().hasSize(replicationFactor);
            assertThat(places.stream().map(rackOf::get).distinct().count())
                    .isEqualTo(Math.min(replicationFactor, racksThere));
        }
    }

    @Test
    void theSeedDeterminesThePlacement() {
        List<BrokerImage> brokers = racks(6, 2);

        assertThat(place(brokers, 3, 12, 1)).isEqualTo(place(brokers, 3, 12, 1)).isNotEqualTo(place(brokers, 3, 12, 2));
    }

    @Test
    void thePartitionsOfOneLeaderHaveTheirFollowersOnManyBrokers() {
        List<List<BrokerId>> placed = place(racks(6, 1), 3, 60, 1);

        long neighbours = placed.stream()
                .filter(places -> places.get(0).equals(new BrokerId(1)))
                .map(places -> places.get(1))
                .distinct()
                .count();
        assertThat(neighbours).isGreaterThanOrEqualTo(3);
    }

    @Test
    void anOfflineBrokerGetsNoReplicasWhileThereAreEnoughOthers() {
        Placement placement = new Placement(broker -> broker.value() != 2, broker -> Integer.MAX_VALUE, new Random(1));
        assertThat(place(image(racks(4, 2)), placement, 3, 30))
                .allSatisfy(replicas -> assertThat(replicas).doesNotContain(new BrokerId(2)));
    }

    @Test
    void anOfflineBrokerIsTheLastChoiceAndNotThePreferredLeader() {
        Placement placement = new Placement(broker -> broker.value() != 2, broker -> Integer.MAX_VALUE, new Random(1));
        assertThat(place(image(racks(3, 3)), placement, 3, 30))
                .allSatisfy(replicas -> assertThat(replicas).hasSize(3).last().isEqualTo(new BrokerId(2)));
    }

    @Property(tries = 50)
    void topicsWithOnePartitionFillTheBrokersEvenly(@ForAll long seed) {
        MetadataImage image = image(racks(7, 1));
        Placement placement = Clusters.placement(seed);
        for (int request = 0; request < 10; request++) {
            List<NewTopic> topics = List.of(NewTopic.withDefaults("a" + request), NewTopic.withDefaults("b" + request));
            image = Clusters.after(
                    image,
                    new TopicCreation(image, new TopicDefaults(1, 3, 1), Uuid::randomUuid, placement, Map.of())
                            .decide(topics, false));
        }

        List<BrokerId> replicas = image.topics().values().stream()
                .flatMap(topic -> topic.partition(0).replicas().stream())
                .toList();
        assertThat(replicas).hasSize(60);
        assertThat(spread(replicas, 7)).isLessThanOrEqualTo(1);
    }

    @Test
    void fiveReplicasInTwoRacksAreThreeAndTwo() {
        MetadataImage image = image(racks(12, 2));

        assertThat(place(image, Clusters.placement(1), 5, 100))
                .allMatch(replicas -> Racks.of(image).most(replicas) == 3);
    }

    @Test
    void aDrainingBrokerGetsNothingAndDoesNotCount() {
        MetadataImage image = Clusters.withSetting(image(racks(3, 1)), "barnabas.balance.draining", "2");

        assertThat(place(image, Clusters.placement(1), 2, 30))
                .noneMatch(replicas -> replicas.contains(new BrokerId(2)));
        assertThat(new TopicDefaults(1, 3, 1).replicationFactor(image)).isEqualTo(2);
        assertThat(new ReplicaPlacer(image, Clusters.placement(1)).validate(3).message())
                .isEqualTo("3 replicas need as many brokers, and the cluster has 2 besides 1 draining.");
    }

    @Test
    void aBrokerThatIsNotToLeadIsThePreferredLeaderOnlyIfNoOtherIsOnline() {
        MetadataImage image = Clusters.withSetting(image(racks(3, 1)), "barnabas.balance.no-leaders", "2");
        BrokerId two = new BrokerId(2);

        assertThat(place(image, Clusters.placement(1), 3, 30)).allMatch(replicas -> replicas.indexOf(two) > 0);
        assertThat(place(image, new Placement(two::equals, broker -> Integer.MAX_VALUE, new Random(1)), 3, 30))
                .allMatch(replicas -> replicas.indexOf(two) == 0);
    }

    private static List<BrokerImage> racks(int brokers, int racks) {
        return IntStream.rangeClosed(1, brokers)
                .mapToObj(id -> Clusters.broker(id, "rack-" + id % racks))
                .toList();
    }

    private static List<List<BrokerId>> place(
            Collection<BrokerImage> brokers, int replicationFactor, int partitions, long seed) {
        return place(image(brokers), Clusters.placement(seed), replicationFactor, partitions);
    }

    private static List<List<BrokerId>> place(
            MetadataImage image, Placement placement, int replicationFactor, int partitions) {
        return new ReplicaPlacer(image, placement)
                .place(List.of(), partitions, replicationFactor).stream()
                        .map(PartitionImage::replicas)
                        .toList();
    }

    private static MetadataImage image(Collection<BrokerImage> brokers) {
        MetadataImage image = Clusters.of();
        for (BrokerImage broker : brokers) {
            image = image.replay(MetadataRecord.BrokerRegistered.of(broker));
        }
        return image;
    }

    /** The difference between the largest and the smallest number of replicas on a broker. */
    private static long spread(List<BrokerId> placed, int brokers) {
        long[] counts = new long[brokers + 1];
        placed.forEach(broker -> counts[broker.value()]++);
        return IntStream.rangeClosed(1, brokers)
                        .mapToLong(id -> counts[id])
                        .max()
                        .orElseThrow()
                - IntStream.rangeClosed(1, brokers)
                        .mapToLong(id -> counts[id])
                        .min()
                        .orElseThrow();
    }
}
