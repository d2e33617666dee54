package barnabas.consensus;

import barnabas.model.BrokerId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Links whose state the test sets. */
final class FakeLinks implements Links {
    final Set<BrokerId> alive = new HashSet<>();
    final Map<BrokerId, Integer> leads = new HashMap<>();
    long session = 1;
    final Map<BrokerId, Long> echoedMs = new HashMap<>();
    int announced = NO_EPOCH;
    long watchedSinceMs = NEVER;
    long silenceTimeoutMs = Settings.DEFAULT.electionTimeoutMs();
    boolean diskHangs;

    @Override
    public boolean isAlive(BrokerId broker) {
        return alive.contains(broker);
    }

    @Override
    public long session(BrokerId broker) {
        return session;
    }

    @Override
    public long echoedMs(BrokerId broker) {
        return echoedMs.getOrDefault(broker, NEVER);
    }

    @Override
    public int announcedEpoch(BrokerId broker) {
        return leads.getOrDefault(broker, NO_EPOCH);
    }

    @Override
    public int ownAnnouncedEpoch() {
        return announced;
    }

    @Override
    public boolean diskHangs() {
        return diskHangs;
    }

    @Override
    public long silenceTimeoutMs() {
        return silenceTimeoutMs;
    }

    @Override
    public long observedSinceMs() {
        return watchedSinceMs;
    }
}
