package barnabas.tier;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.log.AbortedTransaction;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** Rules U2 and U12. */
class FooterTest {
    private static final PartitionId ORDERS = new PartitionId("orders", 3, new Uuid(1, 2));
    private static final RemoteSegment SEGMENT =
            new RemoteSegment(new Position(4, 10), new Position(5, 30), 99, 700, 5, 0, 0, 0);
    private static final Footer FOOTER = new Footer(
            List.of(new Footer.Block(10, 18, 0, 300, 98, 1), new Footer.Block(18, 30, 300, 400, 99, -2)),
            List.of(new AbortedTransaction(7, 8, 33, -1)));

    private final ByteBuffer bytes = FOOTER.encode(ORDERS, SEGMENT.base(), SEGMENT.end());

    @Test
    void aFooterComesBackAsItWasWritten() {
        assertThat(Footer.fault(bytes, ORDERS, SEGMENT)).isNull();
        assertThat(Footer.decode(bytes, SEGMENT)).isEqualTo(FOOTER);
    }

    /** Objects outlive the version that has written them. */
    @Test
    void theFormatStaysAsItIs() {
        assertThat(HexFormat.of().formatHex(Utils.toArray(bytes), 0, bytes.limit() - Integer.BYTES))
                .isEqualTo("""
                        42525331 0000000000000001 0000000000000002 00000003
                        00000004 000000000000000a 00000005 000000000000001e 00000002 00000001
                        000000000000000a 00000000 0000000000000062 00000001
                        0000000000000012 0000012c 0000000000000063 fffffffe
                        0000000000000007 0000000000000008 0000000000000021
                        """.replaceAll("\\s", ""));
        assertThat(SEGMENT.name()).isEqualTo("00000000000000000010_00000000000000000030_4_5_99_700_5.segment");
    }

    @Test
    void eachChangedByteAndEachCutIsNoticed() {
        for (int at = 0; at < bytes.limit(); at++) {
            ByteBuffer changed = ByteBuffer.wrap(Utils.toArray(bytes));
            changed.put(at, (byte) (changed.get(at) ^ 1));

            assertThat(Footer.fault(changed, ORDERS, SEGMENT)).contains("CRC");
            assertThat(Footer.fault(bytes.slice(0, at), ORDERS, SEGMENT)).contains("cut off");
        }
    }

    @Test
    void theFooterOfAnotherTopicPartitionOrHistoryIsForeign() {
        RemoteSegment ofAnotherHistory = new RemoteSegment(SEGMENT.base(), new Position(6, 30), 99, 700, 6, 0, 0, 0);

        assertThat(Footer.fault(bytes, new PartitionId("orders", 3, new Uuid(1, 3)), SEGMENT))
                .contains("another");
        assertThat(Footer.fault(bytes, new PartitionId("orders", 4, ORDERS.topicId()), SEGMENT))
                .contains("another");
        assertThat(Footer.fault(bytes, ORDERS, ofAnotherHistory)).contains("another");
    }
}
