package barnabas.cli;

import barnabas.cli.common.Terminal;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import picocli.CommandLine;

/** The {@code barnabas} command with all its subcommands, for tests in other packages. */
public final class WholeCommand {
    private WholeCommand() {}

    public static CommandLine create() {
        return Main.commandLine(
                new Terminal(
                        InputStream.nullInputStream(),
                        OutputStream.nullOutputStream(),
                        new PrintStream(OutputStream.nullOutputStream()),
                        ""),
                "");
    }
}
