package barnabas.cli.common;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * The input and output of a command. {@code in} and {@code out} carry raw bytes. A failed write to {@code out} throws
 * an exception, while a {@link PrintStream} would hide it.
 *
 * @param terminals the numbers of the streams that are connected to a terminal, such as {@code "02"} for stdin and
 *     stderr
 */
public record Terminal(InputStream in, OutputStream out, PrintStream err, String terminals) {
    /** Set by {@code bin/barnabas}, because Java cannot find out which of its streams are terminals. */
    private static final String TERMINALS_PROPERTY = "barnabas.terminals";

    public static Terminal ofProcess() {
        return new Terminal(
                new FileInputStream(FileDescriptor.in),
                new FileOutputStream(FileDescriptor.out),
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8),
                System.getProperty(TERMINALS_PROPERTY, ""));
    }

    public boolean inIsTerminal() {
        return terminals.contains("0");
    }

    public boolean outIsTerminal() {
        return terminals.contains("1");
    }

    boolean errIsTerminal() {
        return terminals.contains("2");
    }

    /** Writes text to {@code out} as UTF-8, whatever the locale. */
    public void print(String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    /** Whether the user types this word to continue. */
    public boolean askFor(String word) throws IOException {
        err.print("Type '" + word + "' to continue: ");
        err.flush();
        String line = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)).readLine();
        return line != null && line.trim().equals(word);
    }
}
