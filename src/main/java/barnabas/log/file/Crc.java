package barnabas.log.file;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The checksum of the files that are not segments. */
public final class Crc {
    private Crc() {}

    /** The CRC-32C of the bytes between two indexes. Does not move the buffer's position. */
    public static int of(ByteBuffer content, int from, int to) {
        CRC32C crc = new CRC32C();
        crc.update(content.slice(from, to - from));
        return (int) crc.getValue();
    }
}
