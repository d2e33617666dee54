package barnabas.balance;

import barnabas.metadata.MetadataImage;
import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** Turns the rounds of brokers' reports into the planner's {@link Usage} (rule W2). Not thread-safe. */
public final class UsageHistory {
    private static final long PERIOD_MS = Duration.ofMinutes(30).toMillis();
    private static final double MS_PER_SECOND = 1000;

    /** A disk counts while its broker has reported it in one of so many last rounds. */
    private static final int DISK_ROUNDS = 3;

    private record ReportedDisk(Usage.Disk disk, long round) {}

    /**
     * One partition. Its time runs only between two reports whose counters can be compared, so a change of the leader
     * neither lowers its rates nor makes them begin anew.
     */
    private static final class Watched {
        private long reportedMs = Long.MAX_VALUE;
        private int leaderEpoch;
        private long bytes;
        private long countedIn;
        private long countedOut;

        // The period that is under way.
        private long watchedMs;
        private long bytesIn;
        private long bytesOut;

        // The last complete period, in bytes per millisecond.
        private boolean hasLastPeriod;
        private double lastIn;
        private double lastOut;

        void add(UsageReport.Led led, long nowMs) {
            if (nowMs == reportedMs && led.leaderEpoch() < leaderEpoch) {
                return; // the leader has changed during this round, and both brokers have reported the partition
            }
            if (nowMs > reportedMs
                    && led.leaderEpoch() == leaderEpoch
                    && led.bytesIn() >= countedIn
                    && led.bytesOut() >= countedOut) {
                watch(nowMs - reportedMs, led.bytesIn() - countedIn, led.bytesOut() - countedOut);
            }
            reportedMs = nowMs;
            leaderEpoch = led.leaderEpoch();
            bytes = led.bytes();
            countedIn = led.bytesIn();
            countedOut = led.bytesOut();
        }

        private void watch(long ms, long in, long out) {
            watchedMs += ms;
            bytesIn += in;
            bytesOut += out;
            if (watchedMs >= PERIOD_MS) {
                hasLastPeriod = true;
                lastIn = (double) bytesIn / watchedMs;
                lastOut = (double) bytesOut / watchedMs;
                watchedMs = 0;
                bytesIn = 0;
                bytesOut = 0;
            }
        }

        Usage.Partition usage() {
            return new Usage.Partition(bytes, perSecond(lastIn, bytesIn), perSecond(lastOut, bytesOut), hasLastPeriod);
        }

        /**
         * The last period stands in for what the current one still lacks. Unlike an exponential average, this forgets
         * a burst completely, after an hour at most.
         */
        private double perSecond(double last, long current) {
            return hasLastPeriod
                    ? (last * (PERIOD_MS - watchedMs) + current) * MS_PER_SECOND / PERIOD_MS
                    : current * MS_PER_SECOND / Math.max(1, watchedMs);
        }
    }

    private final Map<BrokerId, ReportedDisk> disks = new HashMap<>();
    private final Map<TopicIdPartition, Watched> partitions = new HashMap<>();
    private long round;
    private MetadataImage lastImage = MetadataImage.EMPTY;
    private Usage usage = Usage.NONE;

    /**
     * Adds one round of reports, and forgets the partitions that the image does not have.
     *
     * @param nowMs of a monotonic clock
     */
    public void add(Map<BrokerId, UsageReport> reports, MetadataImage image, long nowMs) {
        round++;
        int knownBefore = partitions.size();
        reports.forEach((broker, report) -> {
            Usage.Disk disk = report.disk();
            if (disk != null) {
                disks.put(broker, new ReportedDisk(disk, round));
            }
            report.partitions()
                    .forEach((partition, led) -> partitions
                            .computeIfAbsent(partition, first -> new Watched())
                            .add(led, nowMs));
        });
        disks.values().removeIf(reported -> round - reported.round() >= DISK_ROUNDS);
        if (!image.equals(lastImage) || partitions.size() > knownBefore) {
            partitions.keySet().removeIf(known -> image.partition(known.topicId(), known.partition()) == null);
        }
        lastImage = image;
        usage = summarize();
    }

    /** Whether the last round, with this image, left no partition unknown. That saves looking at each. */
    boolean knowsAllPartitions(MetadataImage image) {
        return image.equals(lastImage) && partitions.size() == image.partitionCount();
    }

    /** What is known now. Later rounds do not change the result. */
    public Usage usage() {
        return usage;
    }

    private Usage summarize() {
        Map<BrokerId, Usage.Disk> knownDisks = new HashMap<>();
        disks.forEach((broker, reported) -> knownDisks.put(broker, reported.disk()));
        Map<TopicIdPartition, Usage.Partition> known = new HashMap<>(2 * partitions.size());
        partitions.forEach((partition, watched) -> known.put(partition, watched.usage()));
        return new Usage(Collections.unmodifiableMap(knownDisks), Collections.unmodifiableMap(known));
    }
}
