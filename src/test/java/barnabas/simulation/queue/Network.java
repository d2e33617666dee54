package barnabas.simulation.queue;

import barnabas.simulation.World;
import java.util.List;

/** How long messages and work take, and what goes wrong. The seed chooses how often that happens. */
final class Network {
    static final long LATE_MS_MAX = 3000;

    private final World world;
    private double faultRate;

    Network(World world) {
        this.world = world;
        this.faultRate = List.of(0.003, 0.02, 0.08).get(world.index(3));
    }

    void heal() {
        faultRate = 0;
    }

    boolean isFaulty() {
        return faultRate > 0;
    }

    boolean fails() {
        return world.chance(faultRate);
    }

    long delayMs() {
        return fails() ? world.between(10, world.chance(0.3) ? LATE_MS_MAX : 300) : world.between(0, 3);
    }

    /** Delivers a message once, or if the network is faulty also late, twice or never. */
    void deliver(Runnable message) {
        if (!fails()) {
            world.after(delayMs(), message);
        }
        if (fails()) {
            world.after(world.between(0, world.chance(0.3) ? LATE_MS_MAX : 30), message);
        }
    }
}
