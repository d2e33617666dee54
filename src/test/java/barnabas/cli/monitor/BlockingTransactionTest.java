package barnabas.cli.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.common.PartitionName;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class BlockingTransactionTest {
    private static final long MINUTE_MS = 60_000;

    /** @param transactions in JSON */
    private static String text(long lastStableOffset, String transactions) throws Exception {
        return BlockingTransaction.text(
                PartitionName.parse("orders-3"),
                new ObjectMapper()
                        .readTree("{\"lastStableOffset\":" + lastStableOffset
                                + ",\"highWatermark\":40,\"transactions\":[" + transactions + "]}"),
                20 * MINUTE_MS,
                ZoneOffset.UTC);
    }

    private static String transaction(String known) {
        return "{\"producerId\":7,\"firstOffset\":10,\"lastWriteMs\":" + 5 * MINUTE_MS + "," + known + "}";
    }

    private static final String COPY =
            transaction("\"id\":\"copy-1\",\"client\":\"copier/10.0.0.7\",\"startedMs\":60000,\"hanging\":false");

    @Test
    void theOldestTransactionIsNamedWithItsClientAndItsBeginning() throws Exception {
        assertThat(text(10, COPY + "," + COPY))
                .isEqualTo("Consumers with read_committed wait at offset 10 for transaction 'copy-1' of client"
                        + " copier/10.0.0.7, which began 1970-01-01 00:01:00, 19 min ago. `barnabas transaction abort"
                        + " copy-1` ends it. Transactions open after it: 1.\n");
    }

    /** Rule X46. */
    @Test
    void aTwoPhaseCommitIsNotAbortedBeforeItsCoordinatorWasAsked() throws Exception {
        String prepared = transaction("\"id\":\"copy-1\",\"startedMs\":60000,\"twoPhaseCommit\":true");
        assertThat(text(10, prepared))
                .contains("It waits for the external coordinator of a two-phase commit.")
                .contains("`barnabas transaction abort copy-1`.");
    }

    @Test
    void aTransactionWithoutACoordinatorIsEndedWithKafkasTool() throws Exception {
        assertThat(text(10, transaction("\"id\":null,\"client\":null,\"startedMs\":null,\"hanging\":true")))
                .contains("no coordinator knows", "Its last record is from 1970-01-01 00:05:00, 15 min ago")
                .contains("`kafka-transactions abort --topic orders --partition 3 --start-offset 10` ends it now.");
    }

    @Test
    void aTransactionWhoseCoordinatorIsSilentIsNotCalledLost() throws Exception {
        assertThat(text(10, transaction("\"id\":null,\"client\":null,\"startedMs\":null,\"hanging\":false")))
                .contains("a transaction of producer 7", "cannot be asked")
                .doesNotContain("abort");
    }

    @Test
    void nothingIsSaidIfNobodyWaits() throws Exception {
        assertThat(text(40, "")).isEmpty();
        assertThat(text(40, COPY)).as("its records are not committed yet").isEmpty();
    }
}
