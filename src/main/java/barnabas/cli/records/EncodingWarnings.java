package barnabas.cli.records;

import barnabas.input.SavedText;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Says once what an editor has added to lines that {@code produce} sends byte for byte. */
final class EncodingWarnings {
    private static final byte[] MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);

    private final PrintStream err;
    private boolean first = true;
    private boolean warned;

    EncodingWarnings(PrintStream err) {
        this.err = err;
    }

    /** For lines of which only the key is sent byte for byte. */
    void checkStart(byte[] line) {
        if (first) {
            first = false;
            checkBeginning(line);
        }
    }

    void check(byte[] line) {
        checkStart(line);
        if (!warned && line.length > 0 && line[line.length - 1] == '\r') {
            warned = true;
            err.println("barnabas: Lines end with a carriage return, as on Windows, and are sent with it. To"
                    + " drop it, pipe them through `tr -d '\\r'`.");
        }
    }

    private void checkBeginning(byte[] line) {
        Charset charset = SavedText.charset(line);
        if (!charset.equals(StandardCharsets.UTF_8)) {
            warned = true;
            err.println("barnabas: The input looks like " + charset
                    + ", and is sent as it is. For text, pipe it through `iconv -f "
                    + charset.name().replaceFirst("[LB]E$", "") + " -t UTF-8`.");
        } else if (Arrays.equals(line, 0, Math.min(line.length, MARK.length), MARK, 0, MARK.length)) {
            err.println("barnabas: The first line begins with a byte order mark, and is sent with it. To drop"
                    + " it, pipe the lines through `tail -c +4`.");
        }
    }
}
