package barnabas.consensus;

import barnabas.model.BrokerId;

/** The {@link Links} of a replica that has not had any input yet: no other broker is alive. */
final class NoLinks implements Links {
    static final Links LINKS = new NoLinks();

    private NoLinks() {}

    @Override
    public boolean isAlive(BrokerId broker) {
        return false;
    }

    @Override
    public long session(BrokerId broker) {
        return 0;
    }

    @Override
    public long echoedMs(BrokerId broker) {
        return NEVER;
    }

    @Override
    public int announcedEpoch(BrokerId broker) {
        return NO_EPOCH;
    }

    @Override
    public int ownAnnouncedEpoch() {
        return NO_EPOCH;
    }

    @Override
    public boolean diskHangs() {
        return false;
    }

    @Override
    public long silenceTimeoutMs() {
        return 0;
    }

    @Override
    public long observedSinceMs() {
        return NEVER;
    }
}
