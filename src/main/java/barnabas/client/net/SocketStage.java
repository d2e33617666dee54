package barnabas.client.net;

import akka.actor.ActorRef;
import akka.actor.Terminated;
import akka.io.Tcp;
import akka.io.TcpMessage;
import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.StreamTcpException;
import akka.stream.stage.AbstractInOutHandler;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;
import org.jspecify.annotations.Nullable;
import scala.Tuple2;
import scala.runtime.BoxedUnit;

/**
 * A TCP connection that reads whatever arrives, without waiting for demand. That is safe, because brokers only respond
 * to requests, and those limit the sizes. The flow of Akka Streams asks for every 128 KiB, through three threads, which
 * limits how fast a consumer can read.
 *
 * <p>The stage pulls when it is connected, and again when the socket has taken the last data. The end of either side
 * closes the connection.
 */
final class SocketStage extends GraphStage<FlowShape<ByteString, ByteString>> {
    private enum Written implements Tcp.Event {
        INSTANCE
    }

    private final Inlet<ByteString> in = Inlet.create("Socket.in");
    private final Outlet<ByteString> out = Outlet.create("Socket.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final Tcp.Command connect;

    SocketStage(Tcp.Command connect) {
        this.connect = connect;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private final class Logic extends GraphStageLogic {
        private @Nullable ActorRef connection;
        private boolean writing;

        Logic() {
            super(shape);
            setHandlers(in, out, new AbstractInOutHandler() {
                @Override
                public void onPush() {
                    writing = true;
                    tell(TcpMessage.write(grab(in), Written.INSTANCE));
                }

                @Override
                public void onPull() {}

                @Override
                public void onUpstreamFinish() {
                    if (!writing) {
                        completeStage();
                    }
                }
            });
        }

        @Override
        public void preStart() {
            ActorRef self = getStageActor(this::receive).ref();
            Tcp.get(materializer().system()).manager().tell(connect, self);
        }

        /** A connection that is still being established ends by itself, because it watches the stage. */
        @Override
        public void postStop() {
            if (connection != null) {
                connection.tell(writing ? TcpMessage.abort() : TcpMessage.close(), ActorRef.noSender());
            }
        }

        private void tell(Tcp.Command command) {
            if (connection != null) {
                connection.tell(command, stageActor().ref());
            }
        }

        private BoxedUnit receive(Tuple2<ActorRef, Object> senderAndMessage) {
            Object message = senderAndMessage._2();
            if (message instanceof Tcp.Received received) {
                emit(out, received.data());
            } else if (message instanceof Written) {
                onWritten();
            } else if (message instanceof Tcp.Connected) {
                onConnected(senderAndMessage._1());
            } else if (message instanceof Tcp.ConnectionClosed closed) {
                onClosed(closed);
            } else if (message instanceof Tcp.CommandFailed failed) {
                onFailed(failed);
            } else if (message instanceof Terminated) {
                failStage(new StreamTcpException("the actor of the connection has ended"));
            }
            return BoxedUnit.UNIT;
        }

        private void onConnected(ActorRef established) {
            connection = established;
            stageActor().watch(established);
            tell(TcpMessage.register(stageActor().ref()));
            pull(in);
        }

        private void onWritten() {
            writing = false;
            if (isClosed(in)) {
                completeStage();
            } else {
                pull(in);
            }
        }

        private void onClosed(Tcp.ConnectionClosed closed) {
            connection = null;
            if (closed.isErrorClosed()) {
                failStage(new StreamTcpException("the connection has failed: " + closed.getErrorCause()));
            } else {
                completeStage();
            }
        }

        private void onFailed(Tcp.CommandFailed failed) {
            String what = connection == null ? "cannot connect" : "cannot write";
            failStage(new StreamTcpException(
                    failed.cause().isEmpty()
                            ? what
                            : what + ": " + failed.cause().get()));
        }
    }
}
