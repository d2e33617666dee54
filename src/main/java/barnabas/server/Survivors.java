package barnabas.server;

import barnabas.consensus.ReplicaId;
import barnabas.log.directory.ReplicaRecord;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import barnabas.server.Recovery.PartitionPlan;
import barnabas.server.Recovery.Verdict;
import java.util.List;
import java.util.Set;

/** Decides what a forced recovery does with a partition, by the voters that are left (rule M9). */
record Survivors(ReplicaId self, Set<BrokerId> lost) {
    /**
     * @param end the end of this replica's log
     * @param areCertain whether exactly these replicas vote. If not, nobody can tell whether a majority is left
     */
    PartitionPlan plan(PartitionId id, Position end, ReplicaRecord state, List<ReplicaId> voters, boolean areCertain) {
        List<BrokerId> brokers = voters.stream().map(ReplicaId::broker).toList();
        List<BrokerId> others = brokers.stream()
                .filter(broker -> !broker.equals(self.broker()) && !lost.contains(broker))
                .toList();
        // Rules L8 and M7: a replica does not vote until it has copied its log.
        int votes = others.size() + (voters.contains(self) && !state.damaged() ? 1 : 0);
        Verdict verdict;
        String reason;
        if (!brokers.contains(self.broker())) {
            verdict = Verdict.STRANGER;
            reason = "this broker is not a voter of it";
        } else if (others.isEmpty() && !areCertain && lost.isEmpty()) {
            verdict = Verdict.UNREADABLE;
            reason = "its log is not copied completely, so its voters are unknown: name the brokers that are lost";
        } else if (voters.equals(List.of(self))) {
            verdict = Verdict.RECOVER;
            reason = "it has no other voter: its epoch is raised, in case this data is an older copy";
        } else if (others.isEmpty()) {
            verdict = Verdict.RECOVER;
            reason = "its majority is lost";
        } else if (votes <= voters.size() / 2 || (!areCertain && !lost.isEmpty())) {
            verdict = Verdict.CHOOSE;
            reason = "brokers " + others + " have replicas too: compare them, and name the brokers with the lower end"
                    + " as lost";
        } else if (state.contradicted()) {
            verdict = Verdict.REPLACE;
            reason = "its leader has different committed records: those of this broker are moved aside; to keep them"
                    + " instead, name the other brokers as lost";
        } else {
            verdict = Verdict.ALIVE;
            reason = "a majority of its voters is left";
        }
        return new PartitionPlan(id, verdict, brokers, end, reason);
    }
}
