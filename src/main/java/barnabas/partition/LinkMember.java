package barnabas.partition;

import akka.actor.typed.ActorRef;
import barnabas.consensus.Message;
import barnabas.consensus.ReplicaId;
import barnabas.replication.RaftMember;
import java.nio.ByteBuffer;

/** Passes on what the links receive for a replica to the replica's actor. */
record LinkMember(ActorRef<ReplicaCommand> replica) implements RaftMember {
    @Override
    public void received(Message message, ByteBuffer records, long session, Runnable done) {
        replica.tell(new RaftCommand.Received(message, records, session, done));
    }

    @Override
    public void announced(ReplicaId leader, int epoch) {
        replica.tell(new RaftCommand.Announced(leader, epoch));
    }

    @Override
    public void linkChanged() {
        replica.tell(RaftCommand.Tick.LINK_CHANGED);
    }
}
