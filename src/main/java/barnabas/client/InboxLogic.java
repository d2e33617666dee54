package barnabas.client;

import akka.stream.Outlet;
import akka.stream.SourceShape;
import akka.stream.SubscriptionWithCancelException.NonFailureCancellation;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.GraphStageLogic;
import org.jspecify.annotations.Nullable;

/** The part that the stages of all sources share: they emit what arrives in an {@link Inbox}, and end when it ends. */
abstract class InboxLogic<M> extends GraphStageLogic {
    private final Outlet<M> out;
    private final Inbox<?> inbox;
    private final Wakeup wakeup = new Wakeup(this, this::emit);
    private boolean ended;

    InboxLogic(SourceShape<M> shape, Inbox<?> inbox) {
        super(shape);
        this.out = shape.out();
        this.inbox = inbox;
        setHandler(out, new AbstractOutHandler() {
            @Override
            public void onPull() {
                emit();
            }

            @Override
            public void onDownstreamFinish(Throwable cause) {
                ended(cause instanceof NonFailureCancellation);
            }
        });
    }

    /** The next element, or null if there is none now. */
    abstract @Nullable M next();

    /** {@link #next} has thrown this, and the stage fails. */
    abstract void onFailure(RuntimeException failure);

    /**
     * The stage emits nothing more. Called once.
     *
     * @param cleanly whether it has completed, or was cancelled without a failure
     */
    abstract void onEnded(boolean cleanly);

    /** Returns false if the inbox belongs to another stage. */
    final boolean attach() {
        return inbox.attach(wakeup);
    }

    final void emit() {
        if (ended) {
            return;
        }
        if (inbox.isEnded()) {
            end(inbox.failure());
        } else if (isAvailable(out)) {
            try {
                M element = next();
                if (element != null) {
                    push(out, element);
                }
            } catch (RuntimeException failure) {
                onFailure(failure);
                end(failure);
            }
        }
    }

    private void end(@Nullable Throwable failure) {
        if (failure == null) {
            complete(out);
        } else {
            fail(out, failure);
        }
        ended(failure == null);
    }

    private void ended(boolean cleanly) {
        if (!ended) {
            ended = true;
            onEnded(cleanly);
        }
    }

    @Override
    public void postStop() {
        ended(false);
    }
}
