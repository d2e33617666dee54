package barnabas.sockets;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.WritableByteChannel;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * A connection with TLS, over one without. Reading and writing also carry out the handshake. Until it is complete, they
 * take and return nothing.
 *
 * <p>If the other side breaks the protocol or is refused, {@link #read} throws an {@link SSLException}. By then an alert
 * is on its way that names the reason. Close the output, and read on until the other side has closed as well: closing
 * the socket at once would discard the alert.
 */
public final class TlsChannel implements WireChannel {
    /** How many records without data may follow each other. Each change of keys is one. */
    private static final int EMPTY_MAX = 32;

    private static final int CLOSE_WRAPS_MAX = 4;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final WireChannel transport;
    private final SSLEngine engine;
    private final Executor handshakes;
    private final Runnable whenReady;
    private final Consumer<SSLException> failures;
    private final TlsInput input;
    private final TlsOutput output;
    /** A thread of {@link LoginTasks} uses the engine. */
    private volatile boolean computing;

    private boolean established;
    /** What the engine has received while the handshake is incomplete. It may hold all of it. */
    private int handshakeBytes;

    private boolean ended;
    /** Why the connection has ended. Null if it has not failed, or if the output has been closed since. */
    private @Nullable SSLException failure;

    private int emptyRecords;

    /**
     * Begins a handshake.
     *
     * @param engine a new engine, for a client or a server
     * @param handshakes computes the signatures
     * @param whenReady runs after each {@link #awaitReadable} or {@link #awaitWritable}, on any thread, and sometimes
     *     within these calls
     * @param failures gets the reason if the connection fails
     */
    TlsChannel(
            WireChannel transport,
            SSLEngine engine,
            Executor handshakes,
            Runnable whenReady,
            Consumer<SSLException> failures)
            throws SSLException {
        this.transport = transport;
        this.engine = engine;
        this.handshakes = handshakes;
        this.whenReady = whenReady;
        this.failures = failures;
        this.input = new TlsInput(engine, transport);
        this.output = new TlsOutput(engine, transport);
        engine.beginHandshake();
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        return read(into.remaining(), bytes -> into);
    }

    /** Decrypts into an array of the right size, which saves a copy. */
    @Override
    public ByteBuffer receive(int most) throws IOException {
        ByteBuffer[] received = {NOTHING};
        int read = read(most, bytes -> received[0] = ByteBuffer.allocate(bytes));
        if (read < 0) {
            throw new EOFException("closed");
        }
        return received[0].flip();
    }

    private int read(int most, IntFunction<ByteBuffer> allocator) throws IOException {
        if (failure != null) {
            throw failure;
        }
        if (ended) {
            return discard();
        }
        try {
            return advanceHandshake() ? input.read(most, allocator, this::onRecord) : 0;
        } catch (SSLException refused) {
            sendCloseNotify();
            failure = refused;
            failures.accept(refused);
            throw refused;
        }
    }

    /** Lets the other side read the alert. What it still sends does not matter. */
    private int discard() throws IOException {
        output.flush();
        return transport.read(ByteBuffer.allocate(1 << 14)) < 0 ? -1 : 0;
    }

    private boolean onRecord(SSLEngineResult result) throws IOException {
        if (!established) {
            handshakeBytes += result.bytesConsumed();
        }
        emptyRecords = established && result.bytesProduced() == 0 ? emptyRecords + 1 : 0;
        if (emptyRecords > EMPTY_MAX) {
            throw new SSLException("more than " + EMPTY_MAX + " records without data");
        }
        if (established
                && result.getHandshakeStatus() == HandshakeStatus.NEED_TASK
                && engine.getSession().getProtocol().equals("TLSv1.2")) {
            throw new SSLException("a new handshake on an open connection");
        }
        return advanceHandshake();
    }

    /**
     * Does what TLS needs next, until it needs something from the other side. Returns false while a signature is being
     * computed.
     */
    private boolean advanceHandshake() throws IOException {
        if (computing) {
            return false;
        }
        HandshakeStatus status = engine.getHandshakeStatus();
        while (status == HandshakeStatus.NEED_WRAP && !engine.isOutboundDone()) {
            output.writeTlsMessage();
            status = engine.getHandshakeStatus();
        }
        output.flush();
        if (status == HandshakeStatus.NEED_TASK) {
            runDelegatedTasks();
            return false;
        }
        if (!established && status == HandshakeStatus.NOT_HANDSHAKING) {
            if (engine.isInboundDone()) {
                output.writeTlsMessage(); // throws what a task has found
                throw new SSLException("the handshake has failed");
            }
            requireValidDates();
            established = true;
            handshakeBytes = 0;
        }
        return true;
    }

    private void runDelegatedTasks() throws SSLException {
        computing = true;
        try {
            handshakes.execute(() -> {
                try {
                    for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                        task.run();
                    }
                } finally {
                    computing = false;
                    whenReady.run();
                }
            });
        } catch (RejectedExecutionException full) {
            computing = false;
            throw new SSLException("too many clients connect at the same time", full);
        }
    }

    /** Java does not check the dates again when a client resumes an earlier session. */
    private void requireValidDates() throws SSLException {
        try {
            for (Certificate certificate : engine.getSession().getPeerCertificates()) {
                if (certificate instanceof X509Certificate dated) {
                    dated.checkValidity();
                }
            }
        } catch (SSLPeerUnverifiedException noCertificate) {
            // Whether it needs one was decided by the engine.
        } catch (CertificateException expired) {
            throw new SSLException(expired.toString(), expired);
        }
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        return (int) write(new ByteBuffer[] {bytes});
    }

    @Override
    public long write(ByteBuffer[] bytes) throws IOException {
        return write(bytes, 0, bytes.length);
    }

    @Override
    public long write(ByteBuffer[] bytes, int offset, int length) throws IOException {
        if (ended) {
            throw new ClosedChannelException();
        }
        return advanceHandshake() && established ? output.write(bytes, offset, length) : 0;
    }

    @Override
    public void awaitReadable() {
        if (!ended && computing) {
            return; // the end of the task is reported
        }
        if (failure != null || (!ended && input.isReady())) {
            whenReady.run();
            return;
        }
        if (!output.isFlushed()) {
            transport.awaitWritable();
        }
        transport.awaitReadable();
    }

    @Override
    public void awaitWritable() {
        if (computing) {
            return;
        }
        if (established || !output.isFlushed()) {
            transport.awaitWritable();
        }
        if (!established) {
            transport.awaitReadable();
        }
    }

    @Override
    public boolean isEstablished() {
        return established;
    }

    @Override
    public int heldBytes() {
        return handshakeBytes + input.heldBytes();
    }

    @Override
    public @Nullable X509Certificate certificate() {
        try {
            return established && engine.getSession().getPeerCertificates()[0] instanceof X509Certificate first
                    ? first
                    : null;
        } catch (SSLPeerUnverifiedException none) {
            return null;
        }
    }

    @Override
    public WritableByteChannel forFiles() {
        return this;
    }

    @Override
    public void closeOutput() throws IOException {
        sendCloseNotify();
        failure = null;
        transport.closeOutput();
    }

    /** Tells the other side that nothing follows, or why. */
    private void sendCloseNotify() {
        if (ended || computing) {
            return;
        }
        ended = true;
        engine.closeOutbound();
        for (int i = 0; i < CLOSE_WRAPS_MAX && !engine.isOutboundDone(); i++) {
            try {
                output.writeTlsMessage();
            } catch (SSLException known) {
                // The engine reports its failure once more before it returns the alert.
            }
        }
        try {
            output.flush();
        } catch (IOException gone) {
            // Nobody listens any more.
        }
    }

    @Override
    public boolean isOpen() {
        return transport.isOpen();
    }

    @Override
    public void close() throws IOException {
        if (established) { // an alert in the middle of a handshake would look like an attack
            sendCloseNotify();
        }
        transport.close();
    }
}
