package barnabas.controller;

import barnabas.metadata.ProducerIdBlock;
import barnabas.model.BrokerId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Provides producer ids from blocks that the controller allocates to this broker (KIP-730). It requests the next block
 * before the current one is used up. Thread-safe; never blocks.
 */
public final class ProducerIds {
    /** A producer id, or an error if there is none now. */
    public record ProducerId(Errors error, long id) {
        private static final long NONE = -1;

        public static ProducerId refused(Errors error) {
            return new ProducerId(error, NONE);
        }
    }

    /** When only this many ids are left, the next block is requested. */
    static final int LEFT_MIN = 100;

    /** Limit on requests that wait for a block. Further ones get an error after which clients retry. */
    static final int WAITING_MAX = 10_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final BrokerId self;
    private final ControllerApi controller;
    private final Deque<CompletableFuture<ProducerId>> waiting = new ArrayDeque<>();
    private final Deque<ProducerIdBlock> blocks = new ArrayDeque<>();
    private long used;
    private boolean requestPending;

    public ProducerIds(BrokerId self, ControllerApi controller) {
        this.self = self;
        this.controller = controller;
    }

    /** Requests a block if few ids are left. */
    public void prefetch() {
        synchronized (this) {
            if (requestPending || remaining() > LEFT_MIN) {
                return;
            }
            requestPending = true;
        }
        controller.allocateProducerIds(self, TIMEOUT).whenComplete((block, failure) -> onBlock(block));
    }

    /**
     * The next id. If none is left, the stage waits for the next block. It returns COORDINATOR_LOAD_IN_PROGRESS if no
     * block comes.
     */
    public CompletionStage<ProducerId> next() {
        CompletableFuture<ProducerId> answer = new CompletableFuture<>();
        synchronized (this) {
            if (remaining() > 0) {
                answer.complete(new ProducerId(Errors.NONE, takeId()));
            } else if (waiting.size() < WAITING_MAX) {
                waiting.add(answer);
            } else {
                answer.complete(ProducerId.refused(Errors.COORDINATOR_LOAD_IN_PROGRESS));
            }
        }
        prefetch();
        return answer;
    }

    private void onBlock(@Nullable ProducerIdBlock block) {
        boolean allocated = block != null && block.error() == Errors.NONE && block.count() > 0;
        List<Runnable> answers = new ArrayList<>();
        synchronized (this) {
            requestPending = false;
            if (allocated && block != null) {
                blocks.add(block);
            }
            while (!waiting.isEmpty() && (!allocated || remaining() > 0)) {
                CompletableFuture<ProducerId> answer = waiting.remove();
                ProducerId id = allocated
                        ? new ProducerId(Errors.NONE, takeId())
                        : ProducerId.refused(Errors.COORDINATOR_LOAD_IN_PROGRESS);
                answers.add(() -> answer.complete(id));
            }
        }
        answers.forEach(Runnable::run);
        if (allocated) {
            prefetch();
        }
    }

    private long remaining() {
        return blocks.stream().mapToLong(ProducerIdBlock::count).sum() - used;
    }

    private long takeId() {
        ProducerIdBlock block = blocks.element();
        long id = block.first() + used++;
        if (used == block.count()) {
            blocks.remove();
            used = 0;
        }
        return id;
    }
}
