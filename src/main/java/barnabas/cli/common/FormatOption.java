package barnabas.cli.common;

import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The option for the output format. Part of most commands that print results. */
public final class FormatOption {
    @Option(
            names = "--format",
            paramLabel = "text|json",
            defaultValue = "text",
            description = "Output for people (text) or programs (json). Default: text")
    private Format format = Format.TEXT;

    public boolean isJson() {
        return format == Format.JSON;
    }

    /** The result in the chosen format. */
    public String of(Object forProgram, Supplier<String> forPerson) {
        return format == Format.JSON ? Format.json(forProgram) : forPerson.get();
    }
}
