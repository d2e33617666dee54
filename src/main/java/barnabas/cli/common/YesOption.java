package barnabas.cli.common;

import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Option;

/** A change that would delete records as a side effect is only made if the user confirms it. */
public final class YesOption {
    @Option(
            names = "--yes",
            description = "Do not ask if a setting would delete records, or is a bare number of milliseconds")
    private boolean yes;

    boolean isGiven() {
        return yes;
    }

    /**
     * Asks on a terminal. A script gets a failure instead, because its input is no answer.
     *
     * @param reasons a sentence for each thing to confirm
     * @throws CommandFailure if there is any, and the user does not confirm it
     */
    public void confirm(Terminal terminal, List<String> reasons) throws IOException {
        if (yes || reasons.isEmpty()) {
            return;
        }
        reasons.forEach(terminal.err()::println);
        if (!terminal.inIsTerminal() || !terminal.askFor("yes")) {
            throw CommandFailure.failed("Nothing was changed. To make the change, add --yes.");
        }
    }
}
