package barnabas.cli.cluster;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.CommandFamily;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.ManagementAddress;
import barnabas.cli.common.ManagementOptions;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import com.fasterxml.jackson.databind.JsonNode;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code barnabas cluster voters}: the voters of the metadata log. */
@Command(
        name = "voters",
        description = "Show and change the voters of the cluster's metadata.",
        footer = {
            "",
            "Use three or five voters: four tolerate no more failures than three.",
            "",
            "Examples:",
            "  barnabas cluster voters list",
            "  barnabas cluster voters add 4",
            "  barnabas cluster voters remove 2"
        })
final class ClusterVotersCommand extends CommandFamily {
    private static final String PATH = "/api/cluster/voters";

    static CommandLine create(Terminal terminal) {
        return new ClusterVotersCommand()
                .with(new ListCommand(terminal), new AddCommand(terminal), new RemoveCommand(terminal));
    }

    private static String table(JsonNode answer) {
        var table = new Table("BROKER", "VOTES", "STATE");
        for (JsonNode voter : answer.path("voters")) {
            table.row(
                    voter.path("broker").asInt(),
                    voter.path("votes").asBoolean() ? "yes" : "no",
                    voter.path("state").asText());
        }
        return table.toString();
    }

    /** {@code barnabas cluster voters list}. */
    @Command(name = "list", description = "Show the voters, and the state of each broker's copy of the metadata.")
    static final class ListCommand extends Subcommand {
        @Mixin
        private final ManagementOptions management = new ManagementOptions();

        @Mixin
        private final FormatOption format = new FormatOption();

        ListCommand(Terminal terminal) {
            super(terminal);
        }

        @Override
        public Integer call() throws Exception {
            ManagementAddress.Answer answer = management.get(PATH);
            if (answer.error() != null) {
                throw CommandFailure.failed("The voters cannot be shown: " + answer.error());
            }
            terminal.print(format.of(answer.body().path("voters"), () -> table(answer.body())));
            return 0;
        }
    }

    /** {@code barnabas cluster voters add}. */
    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = "Add a voter. It votes as soon as its copy of the metadata is complete.")
    static final class AddCommand extends Change {
        AddCommand(Terminal terminal) {
            super(terminal, "add", "votes");
        }
    }

    /** {@code barnabas cluster voters remove}. */
    @Command(name = "remove", description = "Remove a voter. It keeps a copy of the metadata, as every broker does.")
    static final class RemoveCommand extends Change {
        RemoveCommand(Terminal terminal) {
            super(terminal, "remove", "does not vote any more");
        }
    }

    /** Adds or removes one voter. */
    abstract static class Change extends Subcommand {
        private final String verb;
        private final String done;

        @Parameters(paramLabel = "N", description = "The number of the broker")
        private int broker;

        @Mixin
        private final ManagementOptions management = new ManagementOptions();

        Change(Terminal terminal, String verb, String done) {
            super(terminal);
            this.verb = verb;
            this.done = done;
        }

        @Override
        public Integer call() throws Exception {
            ManagementAddress.Answer answer = management.post(PATH, "{\"" + verb + "\":" + broker + "}");
            if (answer.error() != null) {
                throw CommandFailure.failed("The request to change the voters has failed: " + answer.error());
            }
            terminal.print("Broker " + broker + " " + done + ".\n" + table(answer.body()));
            return 0;
        }
    }
}
