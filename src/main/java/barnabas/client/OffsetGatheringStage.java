package barnabas.client;

import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.stage.AbstractInOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import barnabas.client.ConsumerMessage.Committable;
import barnabas.client.OffsetCollector.Commit;
import barnabas.client.net.ClientRuntime;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Passes offsets to an {@link OffsetCollector}, and emits each commit that it begins.
 *
 * <p>However the stream ends, the collected offsets are committed. Their records were processed, and a restarted stream
 * would process them again. A failure from upstream is passed on after that commit.
 */
final class OffsetGatheringStage<C extends Committable> extends GraphStage<FlowShape<C, Commit>> {
    private final Inlet<C> in = Inlet.create("Committer.in");
    private final Outlet<Commit> out = Outlet.create("Committer.out");
    private final FlowShape<C, Commit> shape = FlowShape.of(in, out);
    private final CommitterSettings settings;

    OffsetGatheringStage(CommitterSettings settings) {
        this.settings = settings;
    }

    @Override
    public FlowShape<C, Commit> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private final class Logic extends GraphStageLogic {
        private final AsyncCallback<Throwable> fail = createAsyncCallback(this::failStage);
        private @Nullable OffsetCollector collector;
        private boolean failing;

        Logic() {
            super(shape);
            setHandlers(in, out, new AbstractInOutHandler() {
                @Override
                public void onPush() {
                    collector().add(grab(in));
                    advance();
                }

                @Override
                public void onPull() {
                    advance();
                }

                @Override
                public void onUpstreamFinish() {
                    collector().close();
                    advance();
                }

                @Override
                public void onUpstreamFailure(Throwable failure) {
                    failing = true;
                    if (settings.delivery() == CommitterSettings.CommitDelivery.WAIT_FOR_ACK) {
                        collector().commit().whenComplete((done, refused) -> fail.invoke(failure));
                    } else {
                        failStage(failure);
                    }
                }
            });
        }

        private OffsetCollector collector() {
            return Objects.requireNonNull(collector, "the stage has not started");
        }

        @Override
        public void preStart() {
            collector = new OffsetCollector(
                    settings, ClientRuntime.of(materializer().system()), new Wakeup(this, this::advance));
            pull(in);
        }

        /** No stage is left that could fail with these commits, so their failures are logged. */
        @Override
        public void postStop() {
            if (collector != null) {
                collector.close();
                for (Commit commit = collector.poll(); commit != null; commit = collector.poll()) {
                    Committer.logFailure(commit);
                }
            }
        }

        private void advance() {
            if (failing) {
                return;
            }
            Commit commit = isAvailable(out) ? collector().poll() : null;
            if (commit != null) {
                push(out, commit);
            }
            if (collector().hasCommits()) {
                return; // downstream is at its limit of commits in progress
            }
            if (isClosed(in)) {
                completeStage();
            } else if (!hasBeenPulled(in)) {
                pull(in);
            }
        }
    }
}
