package barnabas.coordinator;

import barnabas.partition.Replica;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Drives a state machine as {@link PartitionCoordinator} does, but without an actor: the test calls each step. */
public final class ManualCoordinator {
    private final Loading loading;
    private final CoordinatorRuntime<?, ?, ?> runtime;

    /** @param endOffset up to where the replica's log is replayed */
    public ManualCoordinator(Replica replica, StateMachine<?, ?, ?> machine, long endOffset) {
        this.loading = new Loading(replica, machine, endOffset);
        this.runtime = machine.runtime();
    }

    /** Replays what is committed. Returns whether the end offset is reached. */
    public boolean load() {
        while (!loading.isComplete()) {
            if (!loading.replayChunk()) {
                return false;
            }
        }
        return true;
    }

    public void begin() {
        runtime.begin();
    }

    public boolean proceed() {
        return runtime.proceed();
    }

    public @Nullable Duration newlyDue() {
        return runtime.updateTimer();
    }

    public void onTime() {
        runtime.onTime();
    }

    public void end() {
        runtime.end();
    }
}
