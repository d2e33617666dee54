package barnabas.cli;

import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import java.util.Locale;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code barnabas completion}: prints a script that completes the command's words in a shell. */
@Command(
        name = "completion",
        description = "Print the script with which bash or zsh completes commands and options.",
        footer = {
            "",
            "Examples:",
            "  source <(barnabas completion bash)    (in ~/.bashrc)",
            "  source <(barnabas completion zsh)     (in ~/.zshrc, after compinit)"
        })
final class CompletionCommand extends Subcommand {
    /** The supported shells. Their names are what the user types. */
    enum Shell {
        BASH,
        ZSH;

        /** The name in messages and completions. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** The script that completes this command and its subcommands. The shell reads it, so it has no first line. */
        String script(CommandLine barnabas) {
            return this == BASH
                    ? AutoComplete.bash(barnabas.getCommandName(), barnabas).replaceFirst("^#!.*\n", "")
                    : ZshCompletion.of(barnabas);
        }
    }

    @Parameters(paramLabel = "bash|zsh", description = "The shell")
    private Shell shell = Shell.BASH;

    CompletionCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        terminal.print(shell.script(Main.commandLine(terminal, "")));
        return 0;
    }
}
