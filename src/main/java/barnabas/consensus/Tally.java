package barnabas.consensus;

import barnabas.model.Starts;
import java.util.Map;

/**
 * The count of the votes in an election. A candidate wins with the votes of a majority of sound voters. If fewer than a
 * majority of the voters are sound, it needs the votes of all: only then is it certain that no voter has a better log
 * (rule M5).
 *
 * @param granted how many voted for the candidate
 * @param soundGranted how many of them are sound
 * @param refused how many refused
 * @param sound how many of those that answered are sound
 * @param highestStarts the highest starts that voters have reported (rule M6)
 */
record Tally(int voters, int granted, int soundGranted, int refused, int sound, Starts highestStarts) {
    static Tally of(
            Membership membership,
            ReplicaId self,
            boolean ownCounts,
            boolean ownSound,
            Map<ReplicaId, Message.VoteReply> replies) {
        int own = ownCounts && membership.contains(self) ? 1 : 0;
        int ownIsSound = ownSound ? own : 0;
        int granted = own;
        int soundGranted = ownIsSound;
        int refused = 0;
        int sound = ownIsSound;
        Starts starts = Starts.ZERO;
        for (ReplicaId voter : membership.voters()) {
            Message.VoteReply reply = replies.get(voter);
            if (reply == null) {
                continue;
            }
            granted += reply.granted() ? 1 : 0;
            soundGranted += reply.granted() && reply.sound() ? 1 : 0;
            refused += reply.granted() ? 0 : 1;
            sound += reply.sound() ? 1 : 0;
            starts = starts.max(reply.starts());
        }
        return new Tally(membership.size(), granted, soundGranted, refused, sound, starts);
    }

    boolean won() {
        return soundGranted >= Quorum.majority(voters) || wonWithoutSoundMajority();
    }

    /** Whether the candidate has won although fewer than a majority of the voters are sound. */
    boolean wonWithoutSoundMajority() {
        return granted == voters && sound < Quorum.majority(voters);
    }

    /** @param absent how many of the voters that have not answered will not do so */
    boolean cannotWinWithout(long absent) {
        return voters - refused - absent < Quorum.majority(voters);
    }
}
