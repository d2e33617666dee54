package barnabas.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Rules Y15 and Y16. */
class CopiedOffsetsTest {
    private static final int SEEDS = 300;

    private final GroupsFixture groups = new GroupsFixture();

    CopiedOffsetsTest() {
        groups.topics = new SomeTopics().with("orders", 1);
    }

    private Errors copy(boolean isShareGroup, long offset) {
        CopiedOffset copied =
                new CopiedOffset("orders", groups.topics.named("orders").id(), 0, offset, "");
        return groups.ask(new GroupRequest.CopyOffsets(GroupsFixture.GROUP, isShareGroup, List.of(copied)))
                .error();
    }

    @Test
    void aGroupFollowsItsSourceUntilItHasMoved() {
        LongStream.rangeClosed(1, SEEDS)
                .forEach(seed -> assertThatCode(() -> CopiedOffsetsSimulation.play(seed))
                        .as("seed=" + seed)
                        .doesNotThrowAnyException());
    }

    @Test
    void anOffsetThatDoesNotChangeIsWrittenOnceADayAndNeverExpires() {
        for (int halfDay = 0; halfDay < 20; halfDay++) {
            copy(false, 7);
            groups.pass(Duration.ofHours(12).toMillis());
        }

        assertThat(groups.log()).hasSize(10).allMatch(GroupRecord.OffsetCommitted.class::isInstance);
    }

    @Test
    void anOffsetThatAnOpenTransactionCommitsIsLeftAlone() {
        groups.commitIn(5, 3);

        copy(false, 7);
        groups.endTransaction(5, true);

        assertThat(groups.committed()).isEqualTo(3);
    }

    @Test
    void anOffsetOfTheGroupItselfIsComparedWithThatOfTheSource() {
        groups.commitIn(5, 3);
        groups.endTransaction(5, true);

        assertThat(List.of(copy(false, 2), copy(false, 3), copy(false, 4)))
                .containsExactly(CopiedOffsets.OWN_OFFSET_IS_HIGHER, Errors.NONE, CopiedOffsets.OWN_OFFSET_IS_LOWER);
        assertThat(groups.committed()).isEqualTo(3);
    }

    @Test
    void aGuessedStartOffsetReplacesNoCopiedOne() {
        copy(true, 7);
        int written = groups.log().size();
        CopiedOffset guess =
                new CopiedOffset("orders", groups.topics.named("orders").id(), 0, 0, CopiedOffsets.ONLY_IF_MISSING);

        groups.ask(new GroupRequest.CopyOffsets(GroupsFixture.GROUP, true, List.of(guess)));

        assertThat(groups.log()).hasSize(written);
        copy(true, 0);
        assertThat(groups.log()).hasSizeGreaterThan(written);
    }

    @Test
    void aGroupOfTheOtherKindKeepsItsName() {
        copy(true, 7);

        assertThat(copy(false, 7)).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
    }
}
