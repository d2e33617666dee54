package barnabas.cli.common;

import org.jspecify.annotations.Nullable;

/** Thrown to end a command. Its message is the only sentence that the user gets, so it should say what to do. */
public final class CommandFailure extends RuntimeException {
    public static final int FAILED = 1;
    public static final int USAGE = 2;

    private final int exitCode;

    private CommandFailure(int exitCode, String sentence, @Nullable Throwable cause) {
        super(sentence, cause);
        this.exitCode = exitCode;
    }

    /** The command could not do what the user wanted: exit code 1. */
    public static CommandFailure failed(String sentence) {
        return new CommandFailure(FAILED, sentence, null);
    }

    public static CommandFailure failed(String sentence, Throwable cause) {
        return new CommandFailure(FAILED, sentence, cause);
    }

    /** The command has printed what has failed: exit code 1. */
    public static CommandFailure reported(Throwable cause) {
        return new CommandFailure(FAILED, "", cause);
    }

    /** The command line is wrong: exit code 2. */
    public static CommandFailure usage(String sentence) {
        return new CommandFailure(USAGE, sentence, null);
    }

    public int exitCode() {
        return exitCode;
    }
}
