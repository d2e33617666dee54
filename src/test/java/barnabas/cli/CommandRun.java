package barnabas.cli;

import barnabas.cli.common.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** The result of a command that has run in this process. */
public record CommandRun(int exitCode, String out, String err) {
    /** Runs the command with these arguments, which spaces separate. */
    public static CommandRun of(String line) {
        return withInput("", line);
    }

    public static CommandRun withInput(String input, String line) {
        var in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(in, out, new PrintStream(err, true, StandardCharsets.UTF_8), "");
        int exitCode = Main.run(terminal, line.split(" ", -1));
        return new CommandRun(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** The output of a command that must have succeeded. */
    public String succeeded() {
        if (exitCode != 0) {
            throw new AssertionError("the command has failed: " + this);
        }
        return out;
    }
}
