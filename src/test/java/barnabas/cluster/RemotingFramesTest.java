package barnabas.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemotingFramesTest {
    private static final int ENVELOPE_MAX = 500;

    private static ByteBuffer connection(int bytes) {
        return ByteBuffer.allocate(bytes)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put("AKKA\2".getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void framesAreTheSameHoweverTheirBytesArrive() throws Exception {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            ByteBuffer sent = connection(20 * (ENVELOPE_MAX + 5));
            List<ByteBuffer> envelopes = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                byte[] envelope = new byte[random.nextInt(RemotingSenders.ENVELOPE_HEAD, ENVELOPE_MAX + 1)];
                random.nextBytes(envelope);
                envelopes.add(ByteBuffer.wrap(envelope));
                sent.putInt(envelope.length).put(envelope);
            }
            RemotingFrames frames = new RemotingFrames(ENVELOPE_MAX);
            List<RemotingFrames.Frame> got = new ArrayList<>();
            for (int at = 0; at < sent.position(); ) {
                int end = Math.min(sent.position(), at + random.nextInt(2 + seed * 5));
                byte[] piece = new byte[end - at];
                sent.get(at, piece);
                frames.add(piece);
                for (var frame = frames.next(); frame != null; frame = frames.next()) {
                    got.add(frame);
                }
                at = end;
            }
            ByteBuffer passedOn = ByteBuffer.allocate(sent.position());
            got.forEach(frame -> passedOn.put(frame.bytes()));
            assertThat(passedOn.flip()).as("seed=%d", seed).isEqualTo(sent.flip());
            assertThat(got)
                    .as("seed=%d", seed)
                    .map(RemotingFrames.Frame::envelope)
                    .isEqualTo(envelopes);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MIN_VALUE, -1, 0, RemotingSenders.ENVELOPE_HEAD - 1, ENVELOPE_MAX + 1})
    void aLengthThatAkkaNeverSendsIsRefusedBeforeTheFrameArrives(int length) {
        RemotingFrames frames = new RemotingFrames(ENVELOPE_MAX);
        frames.add(connection(9).putInt(length).array());
        assertThatThrownBy(frames::next).isInstanceOf(ProtocolException.class).hasMessageContaining("=" + length);
    }

    @Test
    void anotherProtocolIsRefusedAfterFourBytes() {
        RemotingFrames frames = new RemotingFrames(ENVELOPE_MAX);
        frames.add("GET ".getBytes(StandardCharsets.US_ASCII));
        assertThatThrownBy(frames::next).hasMessageContaining("does not begin as Akka's remoting does");
    }
}
