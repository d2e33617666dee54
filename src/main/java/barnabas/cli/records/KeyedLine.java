package barnabas.cli.records;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A line, split into the key and the value of a record. */
final class KeyedLine {
    private final byte @Nullable [] key;
    private final byte[] value;

    KeyedLine(byte @Nullable [] key, byte[] value) {
        this.key = key;
        this.value = value;
    }

    /** The whole line is the value. */
    static KeyedLine withoutKey(byte[] line) {
        return new KeyedLine(null, line);
    }

    /**
     * The text before the first separator is the key, and the rest is the value. A line without the separator has no
     * key, as with {@code kcat -K}.
     */
    static KeyedLine split(byte[] line, byte[] separator) {
        for (int at = 0; at + separator.length <= line.length; at++) {
            int rest = at + separator.length;
            if (Arrays.equals(line, at, rest, separator, 0, separator.length)) {
                return new KeyedLine(Arrays.copyOf(line, at), Arrays.copyOfRange(line, rest, line.length));
            }
        }
        return withoutKey(line);
    }

    byte @Nullable [] key() {
        return key;
    }

    byte[] value() {
        return value;
    }
}
