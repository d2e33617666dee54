package barnabas.broker.balance;

import barnabas.balance.Usage;
import barnabas.balance.UsageReport;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.stream.Collectors;

/** What a modelled broker answers to the request for its usage (rule W2). */
public final class IdleUsage {
    private static final Usage.Disk EMPTY_DISK = new Usage.Disk(1L << 40, 1L << 40, 0);
    private static final UsageReport.Led EMPTY = new UsageReport.Led(1, 0, 0, 0, 0, 0, 0);

    private IdleUsage() {}

    /** Reports these partitions as empty. They must fit on one page. */
    public static ByteBuffer page(Collection<TopicIdPartition> led) {
        return new UsagePage(
                        EMPTY_DISK,
                        led.stream().collect(Collectors.toMap(partition -> partition, partition -> EMPTY)),
                        null)
                .encode();
    }
}
