package barnabas.cli.common;

import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that only groups subcommands, such as {@code barnabas topic}. */
@Command(mixinStandardHelpOptions = true, commandListHeading = "%nCommands:%n")
public abstract class CommandFamily implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** This command with its subcommands, in the order in which its help lists them. */
    public CommandLine with(Object... subcommands) {
        CommandLine family = new CommandLine(this);
        Stream.of(subcommands).forEach(family::addSubcommand);
        return family;
    }

    @Override
    public void run() {
        List<String> names = List.copyOf(spec.subcommands().keySet());
        int last = names.size() - 1;
        throw new ParameterException(
                spec.commandLine(),
                "Missing command: " + String.join(", ", names.subList(0, last)) + " or " + names.get(last));
    }
}
