package barnabas.testkit.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Cleans up after this JVM, however it ends. A watchdog is a shell that reads from a pipe, which the system closes when
 * the JVM ends. A shutdown hook would not run after {@code kill -9}, and a thread in the broker would not run while the
 * broker is paused.
 */
public final class Watchdog {
    /** A watchdog survives the signals that a terminal or a build sends to all of its processes, and holds no folder. */
    private static final String DETACH = "trap '' HUP INT TERM; cd /; ";

    /** The shell replaces itself with the command, so {@code $$} is the command's process id. */
    private static final String KILL = "exec 3<&0; (" + DETACH
            + "read -r line <&3; kill -s KILL $$) >/dev/null 2>&1 & exec \"$@\" </dev/null 3<&-";

    private Watchdog() {}

    /**
     * Starts a process that ends with this JVM. {@link Process#destroy} closes the pipe, and so kills it too. To send
     * only SIGTERM, use its {@link Process#toHandle handle}.
     */
    static Process startGuarded(ProcessBuilder builder) throws IOException {
        return builder.command(shell(KILL, builder.command())).start();
    }

    /** Starts a script whose standard input is the pipe. */
    public static Process start(String script, String argument) throws IOException {
        return new ProcessBuilder(shell(DETACH + script, List.of(argument)))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static List<String> shell(String script, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", script, "barnabas-watchdog"));
        command.addAll(arguments);
        return command;
    }
}
