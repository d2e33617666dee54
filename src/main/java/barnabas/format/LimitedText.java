package barnabas.format;

import java.io.Writer;
import java.util.function.LongConsumer;

/** Collects what a library writes, and ends the library's work when the text gets too long. */
final class LimitedText extends Writer {
    private final StringBuilder text = new StringBuilder();
    private final LongConsumer limit;

    /** @param limit throws if a text may not have so many characters */
    LimitedText(LongConsumer limit) {
        this.limit = limit;
    }

    LimitedText emptyWithSameLimit() {
        return new LimitedText(limit);
    }

    @Override
    public void write(char[] chars, int offset, int length) {
        limit.accept((long) text.length() + length);
        text.append(chars, offset, length);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}

    @Override
    public String toString() {
        return text.toString();
    }
}
