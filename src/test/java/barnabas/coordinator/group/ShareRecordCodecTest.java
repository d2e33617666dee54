package barnabas.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import barnabas.group.ConsumerGroupRecord;
import barnabas.group.ConsumerGroupRecord.AssignmentComputed;
import barnabas.group.ConsumerGroupRecord.EpochBumped;
import barnabas.group.ConsumerGroupRecord.Forgotten;
import barnabas.group.ConsumerGroupRecord.Kind;
import barnabas.group.ConsumerGroupRecord.MemberReconciled;
import barnabas.group.ConsumerGroupRecord.MemberSubscribed;
import barnabas.group.ConsumerGroupRecord.MemberTargeted;
import barnabas.group.ConsumerMember;
import barnabas.group.CurrentAssignment;
import barnabas.group.GroupRecord;
import barnabas.group.ShareMembership;
import barnabas.group.ShareStateRecord.Base;
import barnabas.group.ShareStateRecord.Head;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import barnabas.records.LogRecord;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

class ShareRecordCodecTest {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(1, 2), 3);
    private static final Base BASE =
            new Base("gä", PARTITION, ByteBuffer.wrap(new byte[] {0, 9, 8}).position(1));
    private static final Head HEAD =
            new Head("gä", PARTITION, new ShareState(-2, 3, 4, 5, 6, ByteBuffer.wrap(new byte[] {7}), null));
    private static final List<ConsumerGroupRecord> OF_MEMBERS = List.of(
            new MemberSubscribed(
                    "g",
                    new ConsumerMember("m", null, "rack", "client", "/host", Set.of("a", "b"), null, 0, null, null)),
            new EpochBumped("g", 4, 77),
            new AssignmentComputed("g", 4, 1234),
            new MemberTargeted("g", "m", Set.of(PARTITION)),
            new MemberReconciled(
                    "g",
                    "m",
                    new CurrentAssignment(4, 2, CurrentAssignment.State.STABLE, Map.of(PARTITION, 4), Map.of())));
    private static final List<ConsumerGroupRecord> TOMBSTONES = List.of(
            new Forgotten("g", Kind.MEMBER, "m"),
            new Forgotten("g", Kind.GROUP, ""),
            new Forgotten("g", Kind.ASSIGNMENT, ""),
            new Forgotten("g", Kind.TARGET, "m"),
            new Forgotten("g", Kind.CURRENT, "m"));

    private static LogRecord encode(GroupRecord record) {
        return GroupRecordCodec.encode(record, 5);
    }

    private static String hex(ByteBuffer bytes) {
        return HexFormat.of().formatHex(Utils.toArray(bytes));
    }

    private static void assertEncodes(GroupRecord record, GroupRecord tombstone, int type) {
        assertThat(GroupRecordCodec.decode(encode(record))).isEqualTo(record);
        assertThat(GroupRecordCodec.decode(encode(tombstone))).isEqualTo(tombstone);
        assertThat(encode(record).key().getShort(0)).isEqualTo((short) type);
        assertThat(encode(tombstone).key()).isEqualTo(encode(record).key());
        assertThat(encode(tombstone).value()).isNull();
    }

    /** Rule Q5. */
    @Test
    void membersAreStoredAsKafkasTypesTenToFourteen() {
        for (int i = 0; i < OF_MEMBERS.size(); i++) {
            assertEncodes(new ShareMembership(OF_MEMBERS.get(i)), new ShareMembership(TOMBSTONES.get(i)), 10 + i);
        }
    }

    /** Rule Q6. */
    @Test
    void sharePartitionsHaveTwoTypesOfTheirOwn() {
        assertEncodes(BASE, new Base("gä", PARTITION, null), 1000);
        assertEncodes(HEAD, new Head("gä", PARTITION, null), 1001);
    }

    @Test
    void anEmptyBaseIsNoTombstone() {
        Base empty = new Base("g", PARTITION, ByteBuffer.allocate(0));
        assertThat(GroupRecordCodec.decode(encode(empty))).isEqualTo(empty);
    }

    @Test
    void theBytesAreThoseOfThePageOnFormats() {
        assertThat(hex(encode(HEAD).key())).isEqualTo("03e9" + "0003" + "67c3a4" + "%016x%016x%08x".formatted(1, 2, 3));
        assertThat(hex(encode(HEAD).value()))
                .isEqualTo("0000" + "%016x".repeat(5).formatted(-2L, 3, 4, 5, 6) + "07");
        assertThat(hex(encode(BASE).value())).isEqualTo("0000" + "0908");
    }

    @Test
    void aStateOfAnUnknownVersionIsNotGuessedAt() {
        LogRecord newer =
                LogRecord.of(5, encode(HEAD).key(), encode(HEAD).value().putShort(0, (short) 1));
        assertThatIllegalStateException()
                .isThrownBy(() -> GroupRecordCodec.decode(newer))
                .withMessageContaining("type=1001");
    }
}
