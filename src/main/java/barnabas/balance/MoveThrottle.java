package barnabas.balance;

import barnabas.config.BalanceRows;
import barnabas.config.LimitRows;
import barnabas.metadata.BalancePolicy;
import barnabas.metadata.KafkaThrottles;
import barnabas.metadata.MetadataImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The setting that limits the copies of a partition most. */
public record MoveThrottle(String setting, long bytesPerSecond) {
    private static final String OF_BALANCER = BalanceRows.BYTES_PER_SECOND.requiredBrokerName();

    /** Null if nothing limits them. */
    static @Nullable MoveThrottle of(
            MetadataImage image, PartitionId id, BrokerId leader, List<BrokerId> receivers, boolean isBalancersMove) {
        List<MoveThrottle> throttles = new ArrayList<>();
        if (isBalancersMove) {
            throttles.add(new MoveThrottle(OF_BALANCER, BalancePolicy.of(image).bytesPerSecond()));
        }
        throttles.add(new MoveThrottle(
                LimitRows.LEADER_THROTTLED_RATE.requiredBrokerName(), KafkaThrottles.ofLeader(image, id, leader)));
        for (BrokerId receiver : receivers) {
            throttles.add(new MoveThrottle(
                    LimitRows.FOLLOWER_THROTTLED_RATE.requiredBrokerName(),
                    KafkaThrottles.ofFollower(image, id, receiver)));
        }
        return throttles.stream()
                .filter(throttle -> throttle.bytesPerSecond != KafkaThrottles.UNLIMITED)
                .min(Comparator.comparingLong(MoveThrottle::bytesPerSecond))
                .orElse(null);
    }

    /** Whether it is one that kafka-reassign-partitions sets, and may have left behind. */
    public boolean isKafkas() {
        return !setting.equals(OF_BALANCER);
    }

    public String describe() {
        return setting + "=" + bytesPerSecond;
    }
}
