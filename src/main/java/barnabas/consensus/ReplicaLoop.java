package barnabas.consensus;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Gives inputs to a {@link RaftNode}, and has a host carry out each output in a fixed order. Brokers and the simulation
 * in the tests use the same loop, so the simulation also covers this order.
 *
 * @param <B> the batches that come with an input: those that it proposes or has received. The loop passes them to
 *     {@link Host#persist} if the replica wants them written
 */
public final class ReplicaLoop<B> {
    /** Carries out what the replica decides. Never calls the loop: what follows from a call is its return value. */
    public interface Host<B> {
        /** The circumstances in which the next input arrives. */
        StepContext context();

        /** The replica has processed an input. Its output is carried out next. */
        void processed(Input input, StepContext context);

        void notice(Output.Notice notice);

        void store(Output.Store store);

        void announce(Output.Leadership leadership);

        /** Shows readers the high watermark, and whether this replica has a lease. */
        void publish(Output output);

        void cut(Output.Cut cut);

        void reset(Output.NewLog reset);

        void persist(Output.Persist persist, B batches);

        /** Sends batches to a follower. Returns what the replica has to learn of it; null if nothing, or later. */
        @Nullable Input sendBatches(Output.SendBatches feed);

        void send(Message message);

        /** Answers the requests that no longer have to wait. */
        void acknowledge(Output output);
    }

    private final RaftNode replica;
    private final Host<B> host;
    private final B none;
    private final Deque<Input> following = new ArrayDeque<>(1);
    private boolean busy;

    /** @param none no batches */
    public ReplicaLoop(RaftNode replica, Host<B> host, B none) {
        this.replica = replica;
        this.host = host;
        this.none = none;
    }

    public void input(Input input) {
        input(input, none);
    }

    /** Processes an input, and then the inputs that follow from it. */
    public void input(Input input, B batches) {
        if (busy) {
            throw new IllegalStateException("input=" + input + " during another one");
        }
        busy = true;
        try {
            process(input, batches);
            Input next = following.pollFirst();
            while (next != null) {
                process(next, none);
                next = following.pollFirst();
            }
        } finally {
            busy = false;
        }
    }

    private void process(Input input, B batches) {
        StepContext context = host.context();
        Output appended = replica.onlyAppend(input, context);
        Output output = appended == null ? replica.on(input, context) : appended;
        host.processed(input, context);
        output.notices().forEach(host::notice);
        for (Rules.Part part : replica.order()) {
            if (appended == null || part != Rules.Part.PUBLISH) {
                carryOut(part, output, batches);
            }
        }
    }

    private void carryOut(Rules.Part part, Output output, B batches) {
        switch (part) {
            case STORE -> {
                if (output.store() != null) {
                    host.store(output.store());
                }
            }
            case ANNOUNCE -> {
                if (output.leadership() != null) {
                    host.announce(output.leadership());
                }
            }
            case PUBLISH -> host.publish(output);
            case CHANGE_LOG -> changeLog(output, batches);
            case SEND -> send(output);
            case ACKNOWLEDGE -> host.acknowledge(output);
        }
    }

    private void changeLog(Output output, B batches) {
        if (output.cut() != null) {
            host.cut(output.cut());
        }
        if (output.reset() != null) {
            host.reset(output.reset());
        }
        for (Output.Persist persist : output.persists()) {
            host.persist(persist, batches);
        }
    }

    private void send(Output output) {
        for (Output.SendBatches feed : output.batchSends()) {
            Input next = host.sendBatches(feed);
            if (next != null) {
                following.addLast(next);
            }
        }
        output.messages().forEach(host::send);
    }
}
