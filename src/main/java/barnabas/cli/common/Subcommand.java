package barnabas.cli.common;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** A command that does something. It has {@code --help}, and its result is the exit code. */
@Command(mixinStandardHelpOptions = true)
public abstract class Subcommand implements Callable<Integer> {
    protected final Terminal terminal;

    protected Subcommand(Terminal terminal) {
        this.terminal = terminal;
    }
}
