package barnabas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cluster.BootstrapPromise.Reply;
import barnabas.cluster.BootstrapPromise.Request;
import barnabas.cluster.FormingSimulation.Kind;
import barnabas.cluster.FormingSimulation.Rules;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Brokers form one cluster, whatever happens while they start. {@code -Dforming.seeds=N} runs the simulation with N
 * random seeds of each kind. {@code -Dforming.seed=S} runs it with one seed and prints what happens.
 */
class FormingSimulationTest {
    private static final int SEEDS = 1000;

    /** Variants that break one rule each. The simulation must detect them. */
    enum Broken {
        /** Also promises the round of its own attempt to another broker. */
        TWO_PROMISES_IN_A_ROUND((self, required, pauses) -> new BootstrapPromise(self, required, pauses) {
            private long promised;

            @Override
            boolean mayPromise(Request request, long round, @Nullable String promisedTo) {
                return request.round() >= round;
            }

            @Override
            void promise(Request request) {
                if (request.round() > promised) {
                    promised = request.round();
                    super.promise(request);
                }
            }
        }),
        FORGETS_ITS_PROMISE((self, required, pauses) -> new BootstrapPromise(self, required, pauses) {
            @Override
            void promise(Request request) {
                if (request.candidate().equals(self)) {
                    super.promise(request);
                }
            }
        }),
        DOES_NOT_TELL_WHO_ELSE_IS_THERE((self, required, pauses) -> new BootstrapPromise(self, required, pauses) {
            @Override
            synchronized Reply onRequest(Request request, Set<String> cluster, long nowMs) {
                Reply reply = super.onRequest(request, cluster, nowMs);
                return new Reply(reply.promised(), reply.round(), Set.of(), reply.members());
            }
        }),
        BEGINS_WITHOUT_A_MAJORITY((self, required, pauses) -> new BootstrapPromise(self, required, pauses) {
            @Override
            boolean isMajority(int promises) {
                return true;
            }
        });

        @SuppressWarnings("ImmutableEnumChecker") // never written
        private final Rules rules;

        Rules rules() {
            return rules;
        }

        Broken(Rules rules) {
            this.rules = rules;
        }
    }

    @ParameterizedTest
    @EnumSource
    void brokersThatStartTogetherFormOneCluster(Kind kind) {
        Long single = Long.getLong("forming.seed");
        if (single != null) {
            play(single, kind, true);
            return;
        }
        int seeds = Integer.getInteger("forming.seeds", SEEDS);
        long began = System.nanoTime();
        long slowestMs = 0;
        for (long seed = 1; seed <= seeds; seed++) {
            slowestMs = Math.max(slowestMs, play(seed, kind, false));
        }
        System.out.printf(
                "forming kind=%s seeds=%d slowest-ms=%d seconds=%.1f%n",
                kind, seeds, slowestMs, (System.nanoTime() - began) / 1e9);
    }

    @ParameterizedTest
    @EnumSource
    void aBrokenRuleIsDetected(Broken broken) {
        assertThat(firstFailure(broken.rules)).as(broken.name()).isNotNull();
    }

    @Test
    void theSameSeedGivesTheSameEvents() {
        FormingSimulation one = new FormingSimulation(7, Kind.ROUGH, FormingSimulation.REAL);
        FormingSimulation other = new FormingSimulation(7, Kind.ROUGH, FormingSimulation.REAL);
        assertThat(one.run()).isEqualTo(other.run());
        assertThat(one.story()).isEqualTo(other.story()).isNotEmpty();
    }

    private static @Nullable String firstFailure(Rules rules) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            for (Kind kind : Kind.values()) {
                try {
                    new FormingSimulation(seed, kind, rules).run();
                } catch (AssertionError failure) {
                    new FormingSimulation(seed, kind, FormingSimulation.REAL)
                            .run(); // passes, so the broken rule is the cause
                    return kind + " seed=" + seed + " " + failure.getMessage();
                }
            }
        }
        return null;
    }

    private static long play(long seed, Kind kind, boolean tellAll) {
        FormingSimulation simulation = new FormingSimulation(seed, kind, FormingSimulation.REAL);
        try {
            return simulation.run();
        } catch (AssertionError failure) {
            List<String> story = simulation.story();
            story.subList(tellAll ? 0 : Math.max(0, story.size() - 40), story.size())
                    .forEach(System.out::println);
            throw new AssertionError(
                    kind + " seed=" + seed
                            + " fails; again with: mvn -o test -Dtest=FormingSimulationTest -Dforming.seed=" + seed,
                    failure);
        } finally {
            if (tellAll) {
                simulation.story().forEach(System.out::println);
            }
        }
    }
}
