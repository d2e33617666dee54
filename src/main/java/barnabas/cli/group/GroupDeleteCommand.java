package barnabas.cli.group;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Terminal;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas group delete}. */
@Command(
        name = "delete",
        description = "Delete groups without members and all their offsets, without confirmation.",
        footer = {"", "Example:", "  barnabas group delete billing --dry-run"})
final class GroupDeleteCommand extends KafkaCommand {
    @Parameters(arity = "1..*", paramLabel = "GROUP", description = "The names of the groups")
    private List<String> groups = List.of();

    @Option(names = "--dry-run", description = "Only show what would be deleted")
    private boolean dryRun;

    GroupDeleteCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            return dryRun ? preview(admin) : delete(admin);
        }
    }

    private int preview(Admin admin) throws Exception {
        GroupStates states = GroupStates.read(admin);
        int exitCode = 0;
        for (String group : groups) {
            if (!states.exists(group)) {
                exitCode = printFailure(group, "would not be deleted", new GroupIdNotFoundException(""));
            } else if (states.hasMembers(group)) {
                exitCode = printFailure(group, "would not be deleted", new GroupNotEmptyException(""));
            } else {
                int offsets = GroupOffsets.positions(admin, group, ShareGroups.exists(admin, group))
                        .size();
                terminal.print(
                        "Group '" + group + "' with its offsets in " + offsets + " partitions would be deleted.\n");
            }
        }
        return exitCode;
    }

    private int delete(Admin admin) throws Exception {
        var results = admin.deleteConsumerGroups(groups).deletedGroups();
        ExecutionException failure = null;
        for (String group : groups) {
            try {
                Objects.requireNonNull(results.get(group), group).get();
                terminal.print("Group '" + group + "' was deleted.\n");
            } catch (ExecutionException e) {
                printFailure(group, ErrorMessages.notDone("deleted", e), e);
                failure = e;
            }
        }
        if (failure != null) {
            throw CommandFailure.reported(failure);
        }
        return 0;
    }

    private int printFailure(String group, String outcome, Exception reason) {
        terminal.err().println("barnabas: Group '" + group + "' " + outcome + ": " + ErrorMessages.of(reason) + ".");
        return CommandFailure.FAILED;
    }
}
