package barnabas.released;

import barnabas.cli.WholeCommand;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

class EnvironmentTest {
    private static final Pattern NAME = Pattern.compile("\\b(?:BARNABAS_[A-Z0-9_]+|JAVA_HOME|JAVA_OPTS)\\b");
    private static final Pattern COMMENT = Pattern.compile("(?m)^ *#.*$|(?s:<!--.*?-->)");
    private static final ConfigValue MARK = ConfigValueFactory.fromAnyRef("set by the environment");

    @Test
    void everyReleasedEnvironmentVariableStillHasItsEffect() throws IOException {
        Set<String> today = new TreeSet<>();
        Config defaults = ConfigFactory.parseResources("application.conf");
        String text = Files.readString(Path.of("src/main/resources/application.conf"));
        for (MatchResult name : NAME.matcher(text).results().toList()) {
            defaults.withValue(name.group(), MARK).resolve().getConfig("barnabas").entrySet().stream()
                    .filter(entry -> entry.getValue().equals(MARK))
                    .forEach(entry -> today.add(name.group() + " barnabas." + entry.getKey()));
        }
        today.addAll(ofScripts());
        addOfFlags(WholeCommand.create().getCommandSpec(), today);
        Released.requireAll("environment.txt", today);
    }

    /** The variables that the files of the distribution read, apart from those in comments. */
    private static List<String> ofScripts() throws IOException {
        List<String> names = new ArrayList<>();
        Path distribution = Path.of("deploy/distribution");
        for (String file : List.of("bin/barnabas", "bin/health", "conf/logback.xml")) {
            String text = Files.readString(distribution.resolve(file));
            NAME.matcher(COMMENT.matcher(text).replaceAll(""))
                    .results()
                    .forEach(name -> names.add(name.group() + " " + file));
        }
        return names;
    }

    private static void addOfFlags(CommandSpec command, Set<String> names) {
        for (OptionSpec option : command.options()) {
            // The model contains the default with its variables replaced. The annotation contains it as it was written.
            Option written = ((AnnotatedElement) option.userObject()).getAnnotation(Option.class);
            NAME.matcher(written.defaultValue())
                    .results()
                    .forEach(name ->
                            names.add(name.group() + " " + command.qualifiedName() + " " + option.longestName()));
        }
        command.subcommands().values().forEach(below -> addOfFlags(below.getCommandSpec(), names));
    }
}
