package barnabas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cluster.BootstrapPromise.Ask;
import barnabas.cluster.BootstrapPromise.Reply;
import barnabas.cluster.BootstrapPromise.Request;
import barnabas.cluster.SeedStates.Answer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Broker a of the seeds a, b and c. {@link FormingSimulationTest} simulates all of them together. */
class BootstrapPromiseTest {
    private static final Set<String> NO_CLUSTER = Set.of();

    private final BootstrapPromise a = new BootstrapPromise("a", 2, (low, high) -> low);
    private final Map<String, @Nullable Answer> answers = new HashMap<>();
    private int stamps;

    BootstrapPromiseTest() {
        answers.put("log-a:8558", null);
        answers.put("log-b:8558", null);
        answers.put("log-c:8558", null);
    }

    private void answers(String seed, String... members) {
        answers.put("log-" + seed + ":8558", new Answer(seed, Set.of(members), ++stamps));
    }

    private BootstrapPromise.Step look(long nowMs) {
        return a.nextStep(answers, NO_CLUSTER, nowMs);
    }

    private static Reply promised(Ask ask, String... present) {
        return new Reply(true, ask.request().round(), Set.of(present), Set.of());
    }

    private Ask asksAll() {
        answers("a");
        answers("b");
        answers("c");
        return (Ask) look(0);
    }

    @Test
    void theBrokerWithTheLowestAddressAsksAtOnceAndBeginsWhenAllPromise() {
        Ask ask = asksAll();
        assertThat(ask.nodes()).containsExactly("b", "c");
        assertThat(a.onReplies(ask, Map.of("b", promised(ask), "c", promised(ask)), 10))
                .isEqualTo(new BootstrapPromise.Begin());
        assertThat(a.onRequest(new Request(9, "b"), NO_CLUSTER, 11))
                .isEqualTo(new Reply(false, 1, Set.of("a", "b", "c"), Set.of("a")));
    }

    @Test
    void aFormerMemberThatAsksForTheClusterDoesNotCountAsASeed() {
        answers("a");
        a.onRequest(BootstrapPromise.formerMemberQuery("d"), NO_CLUSTER, 0);
        assertThat(look(0))
                .isInstanceOfSatisfying(
                        BootstrapPromise.Wait.class,
                        wait -> assertThat(wait.reason()).startsWith("waits for a majority"));
    }

    @Test
    void aBrokerJoinsTheClusterOfAFormerMember() {
        Reply ofMember = new Reply(false, 0, Set.of(), Set.of("a", "d", "e"));
        Reply ofOutsider = new Reply(false, 0, Set.of(), NO_CLUSTER);
        assertThat(a.onRepliesOfFormerMembers(List.of(ofOutsider))).isEmpty();
        assertThat(a.onRepliesOfFormerMembers(List.of(ofOutsider, ofMember)))
                .contains(new BootstrapPromise.Join(Set.of("d", "e")));
    }

    @Test
    void everyPresentSeedMustPromise() {
        Ask ask = asksAll();
        assertThat(a.onReplies(ask, Map.of("b", promised(ask)), 500))
                .isEqualTo(
                        new BootstrapPromise.Wait("waits for the promise of [c] that this broker may begin a cluster"));
    }

    @Test
    void aSeedThatOnlyAnotherBrokerReachesMustPromiseToo() {
        answers("a");
        answers("b");
        look(0);
        a.onSeedRefused("log-c:8558");
        Ask ask = (Ask) look(1);
        assertThat(ask.nodes()).containsExactly("b");
        assertThat(a.onReplies(ask, Map.of("b", promised(ask, "a", "b", "c")), 2))
                .isEqualTo(
                        new BootstrapPromise.Wait(
                                "waits for the promise of [c] that this broker may begin a cluster: log-c:8558 refuses connections"));
    }

    @Test
    void aBrokerThatGivesItsPromiseEndsItsOwnAttempt() {
        Ask ask = asksAll();
        assertThat(a.onRequest(new Request(1, "b"), NO_CLUSTER, 1).promised()).isFalse();
        assertThat(a.onRequest(new Request(2, "b"), NO_CLUSTER, 2).promised()).isTrue();
        assertThat(a.onRequest(new Request(2, "c"), NO_CLUSTER, 3).promised()).isFalse();
        assertThat(a.onReplies(ask, Map.of("b", promised(ask), "c", promised(ask)), 4))
                .isEqualTo(new BootstrapPromise.Wait("waits for b to begin a cluster, as this broker has promised it"));
    }

    @Test
    void aBrokerWaitsForSilentSeedsButNotForSeedsThatRefuseConnections() {
        answers("a");
        answers("b");
        assertThat(look(0))
                .isEqualTo(new BootstrapPromise.Wait("waits for a first response from the seeds [log-c:8558]"));
        assertThat(a.takeSeedsToProbe(0)).containsExactly("log-c:8558");
        a.onSeedRefused("log-c:8558");
        assertThat(look(1)).isInstanceOf(Ask.class);
    }

    /** The previous process may have given its promise to the seed that is silent now. */
    @Test
    void aStartingBrokerPromisesNothingUntilItKnowsAllSeeds() {
        answers("a");
        answers("b");
        assertThat(a.onRequest(new Request(1, "b"), NO_CLUSTER, 0).promised()).isFalse();
        look(0);
        assertThat(a.onRequest(new Request(1, "b"), NO_CLUSTER, 1).promised()).isFalse();
        answers("c");
        look(2);
        assertThat(a.onRequest(new Request(2, "b"), NO_CLUSTER, 3).promised()).isTrue();
    }

    @Test
    void aMinorityWaitsAndReportsTheMissingSeeds() {
        answers("a");
        look(0);
        a.onSeedRefused("log-b:8558");
        assertThat(((BootstrapPromise.Wait) look(100_000)).reason())
                .startsWith("waits for a majority of the 3 seeds: ")
                .contains("log-b:8558 refuses connections", "log-c:8558 does not answer");
    }

    @Test
    void aBrokerJoinsTheClusterOfASeed() {
        answers("b", "b", "d");
        assertThat(look(0)).isEqualTo(new BootstrapPromise.Join(Set.of("b", "d")));
        assertThat(a.onRequest(new Request(1, "c"), NO_CLUSTER, 1).promised()).isFalse();
    }

    @Test
    void aBrokerOfTheFirstReleaseBeginsIfItsAddressIsTheLowest() {
        BootstrapPromise b = new BootstrapPromise("b", 2, (low, high) -> low);
        answers("a");
        answers("b");
        answers("c");
        b.nextStep(answers, NO_CLUSTER, 0);
        assertThat(b.onFirstReleaseRequest("c", NO_CLUSTER, 1)).isFalse();
        assertThat(b.onFirstReleaseRequest("a", NO_CLUSTER, 1)).isTrue();
        assertThat(b.onFirstReleaseRequest("a", Set.of("b", "c"), 2)).isFalse();
    }

    @Test
    void ofTwoClustersTheSmallerOneEnds() {
        asksAll();
        List<Reply> larger = List.of(new Reply(false, 3, Set.of(), Set.of("b", "c")));
        assertThat(a.nodesOutside(Set.of("a"))).containsExactly("b", "c");
        assertThat(a.reasonToLeave(larger, Set.of("a"))).isEmpty();
        assertThat(a.reasonToLeave(larger, Set.of("a")))
                .contains("the same seeds have formed another cluster, which this broker joins: [b, c]");
        assertThat(a.reasonToLeave(larger, Set.of("a", "d", "e"))).isEmpty();
        assertThat(a.reasonToLeave(larger, Set.of("a", "d", "e"))).isEmpty();
    }

    @Test
    void ofTwoEqualClustersTheOneWithTheLowestAddressStays() {
        BootstrapPromise b = new BootstrapPromise("b", 2, (low, high) -> low);
        List<Reply> ofA = List.of(new Reply(false, 3, Set.of(), Set.of("a")));
        List<Reply> ofB = List.of(new Reply(false, 3, Set.of(), Set.of("b")));
        a.reasonToLeave(ofB, Set.of("a"));
        b.reasonToLeave(ofA, Set.of("b"));
        assertThat(a.reasonToLeave(ofB, Set.of("a"))).isEmpty();
        assertThat(b.reasonToLeave(ofA, Set.of("b"))).isPresent();
    }
}
