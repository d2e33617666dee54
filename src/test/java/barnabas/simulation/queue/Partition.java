package barnabas.simulation.queue;

import barnabas.model.TopicIdPartition;
import barnabas.queue.LogState;
import barnabas.queue.SharePartitionRef;
import barnabas.simulation.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/** A partition with its log, and what each broker believes about its leader. */
final class Partition {
    /** A broker that believes that it leads. */
    private static final class Lead {
        final int epoch;
        boolean ready;

        /** Where the log ends for a leader that does not know better; -1 if it does. */
        long knownEnd;

        Lead(int epoch, long knownEnd) {
            this.epoch = epoch;
            this.knownEnd = knownEnd;
        }
    }

    final TopicIdPartition key;
    final DataLog log;

    /** The offsets that the dead-letter topic names. */
    final List<Long> deadLetters = new ArrayList<>();

    /** No dead letter can be written until then. */
    long lettersFailUntilMs;

    private final Simulation simulation;
    private final World world;
    private final Map<Broker, Lead> leads = new HashMap<>();
    private int epoch;
    private int leader;

    Partition(Simulation simulation, TopicIdPartition key) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.key = key;
        this.log = new DataLog(world);
    }

    Broker leader() {
        return simulation.brokers.get(leader);
    }

    LogState stateAt(Broker broker) {
        Lead lead = leads.get(broker);
        if (lead == null) {
            return LogState.refused(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        long end = lead.knownEnd < 0 ? log.end() : lead.knownEnd;
        return new LogState(
                Errors.NONE,
                Simulation.TOPIC,
                lead.epoch,
                lead.ready,
                Math.min(log.start(), end),
                end,
                Math.min(log.lastStable(), end));
    }

    /** Whether a broker believes that it leads in the epoch of a share partition. */
    boolean isLedBy(Broker broker, SharePartitionRef share) {
        Lead lead = leads.get(broker);
        return lead != null && lead.epoch == share.leaderEpoch();
    }

    /** The former leader loses its lease first, but may learn of its successor much later. */
    void elect() {
        Broker former = leader();
        Lead ended = leads.get(former);
        if (ended != null) {
            ended.ready = false;
            ended.knownEnd = ended.knownEnd < 0 ? log.end() : ended.knownEnd;
            world.after(world.chance(0.4) ? world.between(0, Network.LATE_MS_MAX) : 0, () -> {
                leads.remove(former, ended);
                former.logChanged(this);
            });
        }
        leader = world.index(simulation.brokers.size());
        // Until its first commit, a leader has an old high watermark (rule C2).
        Lead lead = new Lead(++epoch, Math.max(log.start(), log.end() - world.between(0, 20)));
        leads.put(leader(), lead);
        changed();
        world.after(world.between(0, 100), () -> {
            if (lead.epoch == epoch) {
                lead.knownEnd = -1;
                lead.ready = true;
                changed();
            }
        });
    }

    /** Nothing reports the end of a lease, or that it comes back. */
    void loseLease(long forMs) {
        Lead lead = leads.get(leader());
        if (lead != null && lead.ready) {
            lead.ready = false;
            world.after(forMs, () -> lead.ready = lead.epoch == epoch);
        }
    }

    void restarted(Broker broker) {
        leads.remove(broker);
        if (leader().equals(broker)) {
            elect();
        }
    }

    void changed() {
        leader().logChanged(this);
    }

    @Override
    public String toString() {
        return "partition=" + key.partition();
    }
}
