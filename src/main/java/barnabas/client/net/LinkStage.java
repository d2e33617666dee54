package barnabas.client.net;

import akka.japi.Pair;
import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.stage.AbstractGraphStageWithMaterializedValue;
import akka.stream.stage.AbstractInOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.TimerGraphStageLogic;
import akka.util.ByteString;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The client's end of a TCP connection in Akka Streams. It sends frames, and splits the received bytes into frames. Its
 * materialized value is the {@link Link}.
 */
final class LinkStage extends AbstractGraphStageWithMaterializedValue<FlowShape<ByteString, ByteString>, Link> {
    private static final String CLOSE_TIMER = "closing";
    private static final Duration CLOSING_MAX = Duration.ofMillis(200);
    /** Time limit for the last data to pass TLS and a slow socket. */
    private static final Duration LINGERING_MAX = Duration.ofSeconds(10);

    private final Inlet<ByteString> in = Inlet.create("Link.in");
    private final Outlet<ByteString> out = Outlet.create("Link.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final int frameMax;
    private final Loop loop;
    private final Link.Listener listener;

    /** @param loop where the listener is called */
    LinkStage(int frameMax, Loop loop, Link.Listener listener) {
        this.frameMax = frameMax;
        this.loop = loop;
        this.listener = listener;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, Link> createLogicAndMaterializedValuePair(Attributes attributes) {
        Logic logic = new Logic();
        return Pair.create(logic, logic);
    }

    private final class Logic extends TimerGraphStageLogic implements Link {
        private final FrameBuffer frames = new FrameBuffer(frameMax);
        /**
         * One callback for all commands, because only then Akka keeps the order of commands that arrive before the
         * stage starts.
         */
        private final AsyncCallback<Runnable> commands = createAsyncCallback(Runnable::run);

        private final List<Runnable> whenSent = new ArrayList<>();
        private ByteString waiting = ByteString.emptyByteString();
        private boolean connected;
        private boolean closeReported;

        Logic() {
            super(shape);
            setHandlers(in, out, new AbstractInOutHandler() {
                @Override
                public void onPush() {
                    onReceived(grab(in));
                }

                @Override
                public void onPull() {
                    connected = true;
                    flush();
                    if (closeReported) {
                        end();
                    }
                }

                @Override
                public void onUpstreamFinish() {
                    closeWith("the broker closed the connection");
                }

                @Override
                public void onUpstreamFailure(Throwable cause) {
                    Throwable refusal = TlsRefusal.findIn(cause);
                    if (refusal == null) {
                        closeWith(String.valueOf(cause.getMessage()));
                    } else {
                        closeRefused(refusal);
                    }
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    // TLS cancels this side first. If there is a reason, it arrives on the other side a moment later.
                    scheduleOnce(CLOSE_TIMER, CLOSING_MAX);
                }
            });
        }

        @Override
        public void preStart() {
            pull(in);
        }

        @Override
        public void postStop() {
            reportClosed("the stream of the connection was stopped");
        }

        @Override
        public void onTimer(Object key) {
            closeWith("the connection was closed");
        }

        @Override
        public void send(ByteString frame) {
            commands.invoke(() -> onSend(frame));
        }

        @Override
        public void whenSent(Runnable task) {
            commands.invoke(() -> onWhenSent(task));
        }

        @Override
        public void close() {
            commands.invoke(this::onClose);
        }

        private void onReceived(ByteString bytes) {
            List<ByteBuffer> complete = new ArrayList<>(1);
            try {
                frames.add(bytes.toArrayUnsafe(), complete::add);
            } catch (FrameBuffer.BadFrameException bad) {
                closeWith(String.valueOf(bad.getMessage()));
                return;
            }
            if (!complete.isEmpty() && !closeReported) {
                loop.execute(() -> listener.onFrames(complete));
            }
            pull(in);
        }

        private void onSend(ByteString frame) {
            waiting = waiting.concat(frame);
            if (isAvailable(out)) {
                flush();
            }
        }

        private void onWhenSent(Runnable task) {
            whenSent.add(task);
            notifySent();
        }

        private void flush() {
            if (waiting.nonEmpty()) {
                ByteString bytes = waiting;
                waiting = ByteString.emptyByteString();
                push(out, bytes);
                notifySent();
            }
        }

        private void notifySent() {
            if (waiting.isEmpty()) {
                whenSent.forEach(loop::execute);
                whenSent.clear();
            }
        }

        private void onClose() {
            closeReported = true;
            // The TCP stage can be completed only once it is connected. Then it pulls, or it ends by itself.
            if (connected) {
                end();
            }
        }

        /**
         * Completes the outlet after the waiting data. The inlet stays open meanwhile, because TLS drops unsent data
         * when its output is cancelled.
         */
        private void end() {
            if (isClosed(out)) {
                completeStage();
            } else {
                if (waiting.isEmpty()) {
                    complete(out);
                }
                scheduleOnce(CLOSE_TIMER, LINGERING_MAX);
            }
        }

        private void closeWith(String reason) {
            reportClosed(reason);
            completeStage();
        }

        private void closeRefused(Throwable cause) {
            if (!closeReported) {
                closeReported = true;
                loop.execute(() -> listener.onRefused("TLS: " + cause.getMessage(), cause));
            }
            completeStage();
        }

        private void reportClosed(String reason) {
            if (!closeReported) {
                closeReported = true;
                loop.execute(() -> listener.onClosed(reason));
            }
        }
    }
}
