package barnabas.consensus;

/**
 * A replica that has stopped, because the leader's log contradicts a record that is committed here (rule A1). It
 * sends and writes nothing. The driver replaces it by a new one.
 */
final class Resigned extends Role {
    Resigned(ReplicaState state) {
        super(state);
        state.forgetLeader();
        state.discardOutput();
    }

    @Override
    RaftNode.Kind kind() {
        return RaftNode.Kind.RESIGNED;
    }

    @Override
    Role onAppend(Message.Append append) {
        return this;
    }

    @Override
    Role onReset(Message.Reset reset) {
        return this;
    }

    @Override
    Role toFollower() {
        return this;
    }

    @Override
    Role advance() {
        state.discardOutput();
        return this;
    }
}
