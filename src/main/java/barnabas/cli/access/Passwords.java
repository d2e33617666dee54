package barnabas.cli.access;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Terminal;
import barnabas.input.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Reads passwords from the standard input. On the command line, every user of the machine could see them. */
final class Passwords {
    private static final int LENGTH_MIN = 8;
    private static final int BYTES_MAX = 64 * 1024;

    private Passwords() {}

    /** The first line. */
    static String read(Terminal terminal) throws IOException {
        if (terminal.inIsTerminal()) {
            terminal.err().print("Password: ");
            terminal.err().flush();
        }
        String password = firstLine(terminal.in());
        if (password.length() < LENGTH_MIN) {
            throw CommandFailure.usage("A password needs at least " + LENGTH_MIN + " characters.");
        }
        return password;
    }

    /** Does not wait for the end of the input, which may be a terminal. */
    private static String firstLine(InputStream in) throws IOException {
        byte[] bytes = new byte[BYTES_MAX];
        int length = 0;
        int more;
        SavedText saved;
        do {
            more = in.read(bytes, length, bytes.length - length);
            length += Math.max(0, more);
            saved = SavedText.of(Arrays.copyOf(bytes, length));
        } while (more > 0 && !saved.text().contains("\n"));
        String line = saved.text().lines().findFirst().orElse("");
        if (saved.fault() != null && line.indexOf(SavedText.UNKNOWN) >= 0) {
            throw CommandFailure.usage("The password cannot be read: " + saved.fault() + ".");
        }
        if (length == bytes.length && !saved.text().contains("\n")) {
            throw CommandFailure.usage("The first line is too long for a password.");
        }
        return line;
    }
}
