package barnabas.cli.cluster;

import barnabas.cli.cluster.DrainState.Item;
import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.Terminal;
import barnabas.config.BalanceRows;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.errors.RetriableException;

/** Puts a broker on one of the balancer's lists, and watches it become empty (rule W9). */
final class BalancerDrain {
    private static final long POLL_MS = 500;

    /** Describing all topics of a large cluster takes long. The pause is this many times as long, at least. */
    private static final int PAUSE_FACTOR = 4;

    /** The broker that the command asks may be the one that dies or stops. */
    private static final int ATTEMPTS = 3;

    private final Admin admin;
    private final Terminal terminal;
    private final int broker;

    BalancerDrain(Admin admin, Terminal terminal, int broker) {
        this.admin = admin;
        this.terminal = terminal;
        this.broker = broker;
    }

    void cancel() throws InterruptedException, ExecutionException, IOException {
        boolean wasListed = !DrainLists.read(admin).mayLead(broker);
        DrainLists.change(admin, OpType.SUBTRACT, broker, BalanceRows.DRAINING, BalanceRows.NO_LEADERS);
        terminal.print(
                wasListed
                        ? "Broker " + broker + " may lead and get replicas again. In the mode on, the balancer gives it"
                                + " its share.\n"
                        : "Broker " + broker + " was not draining.\n");
    }

    void run(boolean leadersOnly) throws InterruptedException, ExecutionException, IOException {
        DrainState first = read();
        String refusal = leadersOnly || first.lists().draining().contains(broker) ? null : first.refusal();
        if (refusal != null) {
            throw CommandFailure.failed(refusal);
        }
        DrainLists.change(admin, OpType.APPEND, broker, leadersOnly ? BalanceRows.NO_LEADERS : BalanceRows.DRAINING);
        terminal.print("Broker " + broker + (leadersOnly ? " gives up its leaderships" : " is draining")
                + ", also if you interrupt this command. To undo that: barnabas cluster drain " + broker
                + " --cancel\n");
        await(leadersOnly, new DrainProgress(first.leftBytes(), nowMs()));
        terminal.print(
                leadersOnly
                        ? "Broker " + broker + " does not lead any partition now.\n"
                        : "Broker " + broker + " has no replicas any more: "
                                + first.replicas().size()
                                + " were moved to other brokers.\nOnce it is stopped, the cluster can forget it:"
                                + " barnabas cluster remove " + broker + "\n");
    }

    private static List<Item> left(DrainState state, boolean leadersOnly) {
        return leadersOnly
                ? state.leaderships()
                : Stream.concat(state.vote().stream(), state.replicas().stream())
                        .toList();
    }

    private void await(boolean leadersOnly, DrainProgress progress) throws InterruptedException, ExecutionException {
        DrainWatch watch = new DrainWatch();
        ProgressLines lines = new ProgressLines(terminal.err()::println);
        for (long pauseMs = POLL_MS; ; ) {
            Thread.sleep(pauseMs);
            long begunMs = nowMs();
            DrainState state = read();
            pauseMs = Math.min(DrainWatch.BLOCKED_MS, Math.max(POLL_MS, PAUSE_FACTOR * (nowMs() - begunMs)));
            List<Item> left = left(state, leadersOnly);
            if (left.isEmpty()) {
                return;
            }
            lines.report(
                    leadersOnly
                            ? BalanceText.count(left.size(), "leadership") + " left"
                            : progress.describe(state.replicas().size(), state.leftBytes(), nowMs()),
                    nowMs());
            boolean isListed = leadersOnly
                    ? !state.lists().mayLead(broker)
                    : state.lists().draining().contains(broker);
            List<String> stuck = watch.stuck(left, leadersOnly ? Map.of() : state.copies(), nowMs());
            if (watch.isCancelled(isListed, nowMs())) {
                throw CommandFailure.failed("The drain of broker " + broker + " was cancelled.");
            }
            if (!stuck.isEmpty()) {
                throw CommandFailure.failed("The drain of broker " + broker + " is stuck. It continues by itself"
                        + " as soon as it can. This is left:\n  " + String.join("\n  ", stuck));
            }
        }
    }

    private DrainState read() throws InterruptedException, ExecutionException {
        for (int attempt = 1; ; attempt++) {
            try {
                return DrainState.read(admin, broker);
            } catch (ExecutionException failure) {
                if (attempt == ATTEMPTS || !(ErrorMessages.unwrapped(failure) instanceof RetriableException)) {
                    throw failure;
                }
                Thread.sleep(POLL_MS);
            }
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
