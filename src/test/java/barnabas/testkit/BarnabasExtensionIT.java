package barnabas.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import barnabas.testkit.process.LocalBroker;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/** Runs the test classes below, which the build does not run by itself. */
@Tag("cluster")
@Tag("side-by-side")
class BarnabasExtensionIT {
    /** The brokers that those tests have got. */
    private static final Set<LocalBroker> USED = new LinkedHashSet<>();

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private static void use(BarnabasExtension extension) {
        LocalBroker broker = extension.cluster().brokers().get(0).process();
        assertThat(broker.isAlive()).isTrue();
        USED.add(broker);
    }

    static class ForTheClass {
        @RegisterExtension
        static final BarnabasExtension BARNABAS = BarnabasExtension.withBrokers(1);

        @Test
        void passes() {
            use(BARNABAS);
        }

        @Test
        void isAborted() {
            use(BARNABAS);
            abort("which is no failure");
        }

        @Nested
        class First {
            @Test
            void passes() {
                use(BARNABAS);
            }
        }

        @Nested
        class Second {
            @Test
            void passes() {
                use(BARNABAS);
            }
        }
    }

    static class ForEachTest {
        @RegisterExtension
        final BarnabasExtension barnabas = BarnabasExtension.withBrokers(1);

        @Test
        void fails() {
            use(barnabas);
            fail("on purpose");
        }

        @TestFactory
        DynamicTest failsDynamically() {
            use(barnabas);
            return dynamicTest("dynamic", () -> fail("on purpose"));
        }
    }

    static class ForTheJvm {
        @RegisterExtension
        static final BarnabasExtension BARNABAS =
                BarnabasExtension.withBrokers(1).untilJvmEnds();

        @Test
        void passes() {
            use(BARNABAS);
        }
    }

    @BeforeEach
    void forgetBrokers() {
        USED.clear();
    }

    @Test
    void aStaticFieldServesAllTestsOfAClassAndLeavesNothing() {
        run(ForTheClass.class)
                .assertStatistics(tests -> tests.succeeded(3).aborted(1).failed(0));

        assertThat(USED).singleElement().satisfies(broker -> {
            assertThat(broker.isAlive()).isFalse();
            assertThat(broker.folder()).doesNotExist();
        });
        assertThat(printed.toString(StandardCharsets.UTF_8)).doesNotContain("logs");
    }

    @Test
    void anInstanceFieldServesOneTestAndAFailureKeepsTheLogs() {
        run(ForEachTest.class).assertStatistics(tests -> tests.failed(2));

        assertThat(USED).hasSize(2).allSatisfy(broker -> {
            assertThat(broker.isAlive()).isFalse();
            assertThat(printed.toString(StandardCharsets.UTF_8))
                    .contains("failed. The brokers' logs are in "
                            + broker.folder().getParent());
            assertThat(broker.logFile()).isNotEmptyFile();
            assertThat(broker.dataDir().toFile().list()).containsExactly("events");
        });
    }

    @Test
    void anExtensionThatJUnitDoesNotKnowSaysSo() {
        assertThatIllegalStateException()
                .isThrownBy(BarnabasExtension.withBrokers(1)::cluster)
                .withMessageContaining("@RegisterExtension");
    }

    @Test
    void aClusterCanLastUntilTheJvmEnds() {
        try (BarnabasCluster beforeJUnit = ForTheJvm.BARNABAS.cluster()) {
            run(ForTheJvm.class).assertStatistics(tests -> tests.succeeded(1));

            assertThat(USED)
                    .containsExactly(beforeJUnit.brokers().get(0).process())
                    .allMatch(LocalBroker::isAlive);
        }
    }

    private Events run(Class<?> tests) {
        PrintStream err = System.err;
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            return EngineTestKit.engine("junit-jupiter")
                    .selectors(selectClass(tests))
                    .execute()
                    .testEvents();
        } finally {
            System.setErr(err);
        }
    }
}
