package barnabas.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class FrameDecoderTest {
    @Property(tries = 300)
    void framesAreCompleteHoweverTheBytesArrive(
            @ForAll @Size(max = 8) List<byte[]> bodies, @ForAll @IntRange(min = 1, max = 40) int chunk) {
        ByteBuffer all = ByteBuffer.allocate(
                bodies.stream().mapToInt(body -> body.length + 4).sum());
        bodies.forEach(body -> all.putInt(body.length).put(body));
        FrameDecoder decoder = new FrameDecoder(() -> 1 << 20);
        List<ByteBuffer> frames = new ArrayList<>();
        for (int from = 0; from < all.capacity(); from += chunk) {
            decoder.add(all.slice(from, Math.min(chunk, all.capacity() - from)));
            ByteBuffer frame;
            while ((frame = decoder.next()) != null) {
                frames.add(frame);
            }
        }
        assertThat(frames).isEqualTo(bodies.stream().map(ByteBuffer::wrap).toList());
        assertThat(decoder.isMidFrame()).isFalse();
        assertThat(decoder.buffered()).isZero();
    }

    @Test
    void aFrameInsideOneChunkIsNotCopied() {
        byte[] chunk = {0, 0, 0, 2, 5, 6, 0, 0, 0, 1, 7};
        FrameDecoder decoder = new FrameDecoder(() -> 100);
        decoder.add(ByteBuffer.wrap(chunk));
        assertThat(decoder.next().array()).isSameAs(chunk);
        assertThat(decoder.next().array()).isSameAs(chunk);
        assertThat(decoder.next()).isNull();
    }

    @Property(tries = 300)
    void onlyTheRestOfTheCurrentFrameIsRead(
            @ForAll @Size(min = 2, max = 600) byte[] body, @ForAll @IntRange(min = 1, max = 599) int there)
            throws IOException {
        int begun = Math.min(there, body.length - 1);
        FrameDecoder decoder = new FrameDecoder(() -> 1000);
        decoder.add(ByteBuffer.allocate(4 + begun)
                .putInt(body.length)
                .put(body, 0, begun)
                .flip());
        assertThat(decoder.next()).isNull();
        ByteBuffer more = ByteBuffer.allocate(body.length - begun + 9).put(body, begun, body.length - begun);
        var socket = Channels.newChannel(new ByteArrayInputStream(more.array()));

        int read = 0;
        for (int bytes = -1; bytes != 0; read += bytes) {
            bytes = decoder.readFrom(socket);
        }

        assertThat(read).isEqualTo(body.length - begun);
        assertThat(decoder.next()).isEqualTo(ByteBuffer.wrap(body));
        assertThat(decoder.isMidFrame()).isFalse();
    }

    @Test
    void aReservedFrameIsReadAtOnce() throws IOException {
        FrameDecoder decoder = new FrameDecoder(() -> 1000);
        decoder.add(ByteBuffer.allocate(4 + 10).putInt(0, 1000));
        assertThat(decoder.next()).isNull();
        assertThat(decoder.missingBytes()).isEqualTo(990);
        decoder.reserveMissing();
        assertThat(decoder.readFrom(Channels.newChannel(new ByteArrayInputStream(new byte[2000]))))
                .isEqualTo(990);
        assertThat(decoder.next().remaining()).isEqualTo(1000);
    }

    @Test
    void nothingIsReadAtTheEndOfTheStream() throws IOException {
        FrameDecoder decoder = new FrameDecoder(() -> 100);
        decoder.add(ByteBuffer.wrap(new byte[] {0, 0, 0, 2, 5}));
        assertThat(decoder.next()).isNull();

        assertThat(decoder.readFrom(Channels.newChannel(InputStream.nullInputStream())))
                .isZero();
        assertThat(decoder.isMidFrame()).isTrue();
    }

    @Test
    void anAnnouncedLengthAllocatesNothing() {
        FrameDecoder decoder = new FrameDecoder(() -> Integer.MAX_VALUE - 8);
        decoder.add(ByteBuffer.wrap(new byte[] {0x7f, -1, -1, 0, 1, 2, 3}));
        assertThat(decoder.next()).isNull(); // an array of 2 GB would not fit into this test's heap
        assertThat(decoder.isMidFrame()).isTrue();
        assertThat(decoder.buffered()).isEqualTo(7);
    }

    @Test
    void aLengthBeyondTheLimitIsRefused() {
        FrameDecoder decoder = new FrameDecoder(() -> 100);
        decoder.add(ByteBuffer.wrap(new byte[] {0, 0, 0, 101}));
        assertThatThrownBy(decoder::next)
                .isInstanceOf(BadRequestException.class)
                .hasMessage("request-bytes=101 limit=100");
    }
}
