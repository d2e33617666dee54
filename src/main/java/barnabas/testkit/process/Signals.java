package barnabas.testkit.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Sends signals for which Java has no method. */
public final class Signals {
    private Signals() {}

    /** The process does nothing until {@link #resume}, but keeps its locks and connections. */
    public static void pause(long pid) throws IOException, InterruptedException {
        send("STOP", pid);
    }

    public static void resume(long pid) throws IOException, InterruptedException {
        send("CONT", pid);
    }

    /** Uses the shell's command, because small images of containers have no program {@code kill}. */
    private static void send(String signal, long pid) throws IOException, InterruptedException {
        if (pid < 1) {
            throw new IllegalArgumentException("pid=" + pid + " is not the id of one process");
        }
        Process kill = new ProcessBuilder("/bin/sh", "-c", "kill -s " + signal + " " + pid)
                .redirectErrorStream(true)
                .start();
        String output = new String(kill.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (kill.waitFor() != 0) {
            throw new IOException("pid=" + pid + " signal=" + signal + " was not sent: " + output.strip());
        }
    }
}
