package barnabas.cluster;

import barnabas.log.directory.DirectoryMeta.Voter;
import barnabas.model.BrokerId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which cluster id a new broker records in its data directory (rule M2). This is not about the Akka cluster:
 * {@link BootstrapPromise} decides on that. The first of the configured voters creates the id, as soon as all voters
 * are present, have no id yet, and have the same voters configured. Every other broker adopts the id of a broker that
 * has one.
 *
 * <p>So there is only one cluster: no other broker may create an id, and the first voter records it BEFORE it informs
 * the others.
 */
final class ClusterFormation {
    /**
     * What a broker announces about itself.
     *
     * @param configured the voters in its configuration
     * @param clusterId null while it belongs to no cluster
     * @param founders the voters with which its cluster was created
     */
    record Introduced(
            Voter self, List<BrokerId> configured, @Nullable String clusterId, List<Voter> founders) {}

    sealed interface Step {}

    /** Record a new cluster with these voters, and announce it afterwards. */
    record Found(List<Voter> founders) implements Step {}

    /** Record the cluster of another broker. */
    record Adopt(String clusterId, List<Voter> founders) implements Step {}

    /** There is nothing to do but wait. {@code reason} is a text for people. */
    record Wait(String reason) implements Step {}

    private record Received(Introduced introduced, long atMs) {}

    private final Voter self;
    private final List<BrokerId> configured;
    private final boolean votes;
    private final long freshMs;
    /** By address, because two brokers may have the same number. */
    private final Map<String, Received> introductions = new HashMap<>();

    /**
     * @param configured the voters in the configuration, in their order
     * @param votes whether this broker takes part in the creation of a cluster
     * @param freshMs how long an introduction counts: several times the interval at which it is repeated
     */
    ClusterFormation(Voter self, List<BrokerId> configured, boolean votes, long freshMs) {
        this.self = self;
        this.configured = List.copyOf(configured);
        this.votes = votes;
        this.freshMs = freshMs;
    }

    void onIntroduction(String address, Introduced introduced, long nowMs) {
        introductions.put(address, new Received(introduced, nowMs));
    }

    /** What a broker without a cluster must do. */
    Step nextStep(long nowMs) {
        introductions.values().removeIf(introduction -> nowMs - introduction.atMs() > freshMs);
        List<Introduced> formed = introductions.values().stream()
                .map(Received::introduced)
                .filter(introduction -> introduction.clusterId() != null)
                .toList();
        long clusters = formed.stream().map(Introduced::clusterId).distinct().count();
        if (clusters > 1) {
            return new Wait(
                    "there are brokers of " + clusters + " clusters: stop those that do not belong to this one");
        }
        if (clusters == 1) {
            Introduced one = formed.get(0);
            return new Adopt(String.valueOf(one.clusterId()), one.founders());
        }
        if (!votes) {
            return new Wait("this broker is not a voter, and no broker of a cluster can be reached:"
                    + " see barnabas.cluster.voters");
        }
        return tryToFound();
    }

    private Step tryToFound() {
        List<Voter> initialVoters = new ArrayList<>();
        List<BrokerId> missing = new ArrayList<>();
        for (BrokerId voter : configured) {
            List<Introduced> introduction = introductionsOf(voter);
            if (introduction.size() > 1) {
                return new Wait(introduction.size() + " brokers have broker-id " + voter
                        + ": set another barnabas.broker-id" + " for all but one");
            }
            if (introduction.isEmpty()) {
                missing.add(voter);
                continue;
            }
            if (!introduction.get(0).configured().equals(configured)) {
                return new Wait(
                        "barnabas.cluster.voters is " + introduction.get(0).configured() + " on broker " + voter
                                + ", but " + configured + " on this broker: make them equal");
            }
            initialVoters.add(introduction.get(0).self());
        }
        if (!missing.isEmpty()) {
            return new Wait("voters " + missing + " of " + configured + " are missing");
        }
        return configured.get(0).equals(self.broker())
                ? new Found(initialVoters)
                : new Wait("broker " + configured.get(0) + ", the first voter, has not created the cluster yet");
    }

    private List<Introduced> introductionsOf(BrokerId voter) {
        if (voter.equals(self.broker())) {
            return List.of(new Introduced(self, configured, null, List.of()));
        }
        return introductions.values().stream()
                .map(Received::introduced)
                .filter(introduction -> introduction.self().broker().equals(voter))
                .toList();
    }

    /**
     * Why this broker does not belong here: the brokers of another cluster outnumber those of {@code clusterId}, to
     * which its data belongs. Empty if that is not the case.
     *
     * @param newcomer whether the others were here first. If so, equal numbers count against this broker
     */
    Optional<String> reasonForWrongCluster(String clusterId, boolean newcomer, long nowMs) {
        List<Introduced> formed = introductions.values().stream()
                .filter(introduction -> nowMs - introduction.atMs() <= freshMs)
                .map(Received::introduced)
                .filter(introduction -> introduction.clusterId() != null)
                .toList();
        List<Introduced> others = formed.stream()
                .filter(introduction -> !clusterId.equals(introduction.clusterId()))
                .toList();
        int ours = 1 + formed.size() - others.size();
        if (others.isEmpty() || others.size() < ours || (others.size() == ours && !newcomer)) {
            return Optional.empty();
        }
        return Optional.of("the data belongs to cluster " + clusterId + ", but broker "
                + others.get(0).self().broker() + " belongs to cluster "
                + others.get(0).clusterId()
                + ": set another barnabas.data-dir for this broker, or correct barnabas.cluster.seeds");
    }
}
