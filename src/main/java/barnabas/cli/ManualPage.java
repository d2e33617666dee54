package barnabas.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Writes the manual page barnabas(1) in the macros of man(7), from the help texts of all commands. Options that many
 * commands have are described once.
 */
final class ManualPage {
    /** An option is common if this many commands describe it in the same way. */
    private static final int COMMON_USES_MIN = 8;

    private final StringBuilder page = new StringBuilder();
    private final List<CommandSpec> leaves = new ArrayList<>();
    private final Map<String, OptionSpec> common = new LinkedHashMap<>();

    private ManualPage() {}

    /** @param version the version of the program, for the page's footer */
    static String of(CommandLine command, String version) {
        var manual = new ManualPage();
        manual.write(command.getCommandSpec(), version);
        return manual.page.toString();
    }

    private void write(CommandSpec barnabas, String version) {
        collectLeaves(barnabas);
        Map<String, List<OptionSpec>> described = leaves.stream()
                .flatMap(leaf -> leaf.options().stream())
                .filter(option -> !option.hidden())
                .collect(Collectors.groupingBy(ManualPage::entry, LinkedHashMap::new, Collectors.toList()));
        described.forEach((entry, options) -> {
            if (options.size() >= COMMON_USES_MIN) {
                common.put(entry, options.get(0));
            }
        });

        String name = barnabas.name();
        line(".TH " + name.toUpperCase(Locale.ROOT) + " 1 \"\" \"Barnabas " + version + "\" \"User Commands\"");
        line(".SH NAME");
        line(escape(name) + " \\- "
                + escape(CommandText.lowerFirst(CommandText.firstSentence(CommandText.description(barnabas)))));
        line(".SH SYNOPSIS");
        line(".B " + escape(name));
        line("\\fICOMMAND\\fR [\\fIOPTION\\fR]... [\\fIARGUMENT\\fR]...");
        line(".SH DESCRIPTION");
        line(escape(CommandText.description(barnabas)));
        footer(barnabas);
        line(".SH COMMON OPTIONS");
        line("Most commands that connect to brokers have these options.");
        common.values().forEach(this::option);
        line(".SH COMMANDS");
        leaves.forEach(this::command);
        line(".SH FILES");
        entry("\\fI/etc/barnabas/node.conf\\fR", "The configuration of the broker that runs as a service.");
        entry("\\fI/var/lib/barnabas\\fR", "Its data.");
        line(".SH SEE ALSO");
        line(".BR systemctl (1),");
        line(".BR journalctl (1)");
    }

    private void collectLeaves(CommandSpec command) {
        List<CommandSpec> children = command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .distinct()
                .toList();
        children.forEach(this::collectLeaves);
        if (command.userObject() instanceof Main) {
            return;
        }
        // A command that only groups others has no options of its own.
        if (children.isEmpty() || command.options().stream().anyMatch(option -> !isStandard(option))) {
            leaves.add(command);
        }
    }

    private static boolean isStandard(OptionSpec option) {
        return option.usageHelp() || option.versionHelp();
    }

    private void command(CommandSpec command) {
        List<PositionalParamSpec> parameters = command.positionalParameters();
        String arguments = parameters.stream()
                .map(parameter -> " \\fI" + escape(CommandText.label(parameter)) + "\\fR"
                        + (parameter.isMultiValue() ? "..." : ""))
                .collect(Collectors.joining());
        line(".SS \"" + escape(command.qualifiedName()) + arguments + "\"");
        line(escape(CommandText.description(command)));
        for (PositionalParamSpec parameter : parameters) {
            entry("\\fI" + escape(CommandText.label(parameter)) + "\\fR", escape(CommandText.description(parameter)));
        }
        command.options().stream()
                .filter(option -> !option.hidden() && !common.containsKey(entry(option)))
                .forEach(this::option);
        footer(command);
    }

    private void option(OptionSpec option) {
        String names = Arrays.stream(option.names())
                .map(name -> "\\fB" + escape(name) + "\\fR")
                .collect(Collectors.joining(", "));
        String value = option.arity().max() == 0 ? "" : " \\fI" + escape(CommandText.label(option)) + "\\fR";
        entry(names + value, escape(CommandText.description(option)));
    }

    private void entry(String term, String description) {
        line(".TP");
        line(term);
        line(description);
    }

    /** The examples. Their lines keep their breaks. */
    private void footer(CommandSpec command) {
        String[] footer = command.usageMessage().footer();
        if (footer.length > 0) {
            line(".PP");
            line(".nf");
            for (String row : footer) {
                if (!row.isBlank()) {
                    line(escape(row));
                }
            }
            line(".fi");
        }
    }

    private static String entry(OptionSpec option) {
        return String.join(",", option.names()) + " " + CommandText.description(option);
    }

    private void line(String line) {
        page.append(line).append('\n');
    }

    /** Escapes what troff would interpret: backslashes, hyphens, and a dot or an apostrophe at the start of a line. */
    private static String escape(String plain) {
        String escaped = plain.replace("\\", "\\e").replace("-", "\\-");
        return escaped.startsWith(".") || escaped.startsWith("'") ? "\\&" + escaped : escaped;
    }
}
