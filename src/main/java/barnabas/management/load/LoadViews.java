package barnabas.management.load;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The responses on load and traffic. Renaming a component renames a JSON field, and breaks clients. */
final class LoadViews {

    private LoadViews() {}

    /** The traffic of the last minutes, for each broker that answered. {@code silent} lists the others. */
    record Traffic(List<BrokerTraffic> brokers, List<Integer> silent) {}

    /** {@code everyMs} is the time between two samples. */
    record BrokerTraffic(int broker, int everyMs, List<TrafficSample> samples) {}

    /** Records and bytes written, and bytes read. All are rates per second since the sample before. */
    record TrafficSample(long timeMs, double recordsIn, double bytesIn, double bytesOut, int connections) {}

    /**
     * {@code timeMs} is the time of the broker that answers. {@code silent} lists the brokers that did not report in
     * time.
     */
    record Load(long timeMs, List<BrokerLoad> brokers, List<Integer> silent) {}

    /**
     * {@code upMs} and the numbers of bytes count from the broker's start. The broker's clock is {@code aheadMs} ahead
     * of the clock of the broker that answers, with an error of at most {@code withinMs}. {@code underReplicated} is
     * the number of under-replicated partitions among those that it leads. The lists contain the 500 topics with the
     * most bytes and the 500 groups with the largest lag. {@code clockDoubt} says why the broker deletes nothing by age
     * at the moment. It is null while the broker trusts its clock.
     */
    record BrokerLoad(
            int broker,
            long upMs,
            double aheadMs,
            double withinMs,
            ProcessLoad process,
            int connections,
            int leads,
            int underReplicated,
            long bytesIn,
            long bytesOut,
            List<TopicLoad> topics,
            List<GroupLoad> groups,
            @Nullable String clockDoubt) {
        BrokerLoad withClockSkew(double ms, double within) {
            return new BrokerLoad(
                    broker,
                    upMs,
                    ms,
                    within,
                    process,
                    connections,
                    leads,
                    underReplicated,
                    bytesIn,
                    bytesOut,
                    topics,
                    groups,
                    clockDoubt);
        }
    }

    /** {@code cpuMs} is the processor time of all threads, null if the operating system does not report it. */
    record ProcessLoad(@Nullable Long cpuMs, int processors, long heapBytes, long heapMaxBytes) {}

    /** What clients have written and read on that broker. */
    record TopicLoad(String name, long recordsIn, long bytesIn, long bytesOut) {}

    /**
     * {@code lagRecords} covers the partitions that have a replica on the group's coordinator. It is null if there are
     * none.
     */
    record GroupLoad(
            String name,
            String state,
            int members,
            @Nullable Long lagRecords) {}
}
