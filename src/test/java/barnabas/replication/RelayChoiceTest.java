package barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.BrokerId;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Broker 1 of 100 chooses who relays the leaders of broker 100. */
class RelayChoiceTest {

    private static final BrokerId MISSING = new BrokerId(100);

    private final Set<BrokerId> connected =
            IntStream.range(2, 100).mapToObj(BrokerId::new).collect(Collectors.toCollection(HashSet::new));
    private final Set<BrokerId> relaying = new HashSet<>();
    private final RelayChoice choice = new RelayChoice(new BrokerId(1), (via, origin) -> relaying.contains(via));

    private Set<BrokerId> asked(long nowMs) {
        return choice.choose(connected, Set.of(MISSING), nowMs).keySet();
    }

    private void linkedOnce() {
        choice.choose(Set.of(MISSING), Set.of(), 0);
    }

    @Test
    void aStartingBrokerAsksTwoAfterASecond() {
        assertThat(asked(0)).isEmpty();
        assertThat(asked(999)).isEmpty();
        assertThat(asked(1000)).hasSize(2);
    }

    @Test
    void aBrokerThatLosesALinkAsksAtOnceAndStaysWithThoseThatRelay() {
        linkedOnce();
        Set<BrokerId> first = asked(50);
        relaying.addAll(first);

        assertThat(asked(60_000)).hasSize(2).isEqualTo(first);
        assertThat(choice.choose(connected, Set.of(), 60_050)).isEmpty();
    }

    @Test
    void moreAreAskedUntilOneRelays() {
        linkedOnce();
        assertThat(asked(0)).hasSize(2);
        assertThat(asked(499)).hasSize(2);
        assertThat(asked(500)).hasSize(8);
        Set<BrokerId> inVain = asked(1000);
        assertThat(asked(1500)).isEqualTo(connected);

        BrokerId only =
                connected.stream().filter(id -> !inVain.contains(id)).findAny().orElseThrow();
        relaying.add(only);
        assertThat(asked(1550)).hasSize(2).contains(only);
    }

    @Test
    void aRelayThatIsLostIsReplacedAtOnce() {
        linkedOnce();
        Set<BrokerId> first = asked(0);
        connected.removeAll(first);

        assertThat(asked(50)).hasSize(2).doesNotContainAnyElementsOf(first);
    }

    @Test
    void theListsOfManyMissingBrokersComeFromManyRelays() {
        Set<BrokerId> missing = IntStream.range(51, 101).mapToObj(BrokerId::new).collect(Collectors.toSet());
        connected.removeAll(missing);
        choice.choose(connected, missing, 0);

        assertThat(choice.choose(connected, missing, 1000).values())
                .allSatisfy(origins -> assertThat(origins).hasSizeLessThanOrEqualTo(4));
    }
}
