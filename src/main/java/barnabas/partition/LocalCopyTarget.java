package barnabas.partition;

import barnabas.log.LogView;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Passes the requests of a mirror's copier on to the replica's actor. */
record LocalCopyTarget(LocalReplica replica, Executor blocking) implements CopyTarget {
    @Override
    public boolean leadsIn(int epoch) {
        Published now = replica.published();
        return !replica.isClosed() && now.leads() && now.leaderEpoch() == epoch;
    }

    @Override
    public long highWatermark() {
        return replica.published().highWatermark();
    }

    @Override
    public CompletionStage<Optional<End>> end() {
        return replica.ask(RaftCommand.FindCopyEnd::new, Optional.<Copies.WrittenLog>empty())
                .thenApplyAsync(written -> written.flatMap(this::readEnd), blocking);
    }

    @Override
    public CompletionStage<Optional<NextVoters>> nextVoters() {
        return replica.ask(RaftCommand.FindNextVoters::new, Optional.empty());
    }

    private Optional<End> readEnd(Copies.WrittenLog written) {
        LogView log = written.log();
        try {
            return Optional.of(new End(written.epoch(), log.endOffset(), log.headerBelow(log.endOffset())));
        } catch (IOException broken) {
            replica.reportUnreadable(broken);
            return Optional.empty();
        }
    }

    @Override
    public CompletionStage<Result> copy(Copy copy) {
        return replica.ask(reply -> new RaftCommand.Copy(copy, reply), Result.REFUSED);
    }
}
