package barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompletionCommandTest {
    @TempDir
    private Path folder;

    @Test
    void bashCompletesCommandsAndOptions() throws Exception {
        Path script = Files.writeString(folder.resolve("barnabas"), script(CompletionCommand.Shell.BASH));

        assertThat(bash(script, "barnabas to")).containsExactlyInAnyOrder("topic", "top");
        assertThat(bash(script, "barnabas topic ")).contains("create", "delete");
        assertThat(bash(script, "barnabas topic create --p")).containsExactly("--partitions");
    }

    /** zsh itself can only be asked in a terminal, so this checks its syntax and what it offers. */
    @Test
    void zshGetsADescriptionForEachWord() throws Exception {
        String script = script(CompletionCommand.Shell.ZSH);
        assertThat(script)
                .startsWith("#compdef barnabas\n")
                .contains("'topic:Create, list, describe, configure, replicate, empty and delete topics'")
                .contains("'(-p --partitions)'{-p+,--partitions=}'[Number of partitions]:N:()'")
                .contains("'1:bash|zsh:(bash zsh)'");
        Path zsh = Path.of("/usr/bin/zsh");
        Assumptions.assumeTrue(Files.isExecutable(zsh), "no zsh here");
        assertThat(run(
                        zsh.toString(),
                        "-n",
                        Files.writeString(folder.resolve("_barnabas"), script).toString()))
                .isEmpty();
    }

    private static String script(CompletionCommand.Shell shell) {
        return shell.script(WholeCommand.create());
    }

    private static java.util.List<String> bash(Path script, String line) throws Exception {
        return run(
                        "bash",
                        "-c",
                        "source \"$0\"; COMP_LINE=$1; read -ra COMP_WORDS <<<\"$1\"; [[ $1 == *' ' ]] && COMP_WORDS+=('');"
                                + " COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _complete_barnabas 2>/dev/null;"
                                + " printf '%s\\n' \"${COMPREPLY[@]}\"",
                        script.toString(),
                        line)
                .lines()
                .toList();
    }

    private static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        return out;
    }
}
