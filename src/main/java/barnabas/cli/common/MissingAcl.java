package barnabas.cli.common;

import barnabas.events.Printable;
import barnabas.input.ShellWords;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import picocli.CommandLine.Model.CommandSpec;

/** Says which ACL a refused command lacks. Brokers only say that something is not allowed. */
public final class MissingAcl {
    private static final Pattern USER_NAME = Pattern.compile("username=\"([^\"]*)\"");

    /** What commands need beyond DESCRIBE, by the kind of resource. */
    private static final Map<String, Map<String, String>> NEEDED = Map.of(
            "topic",
                    Map.of(
                            "produce|verify|bench (produce|roundtrip)",
                            "write",
                            "consume|bench consume|group (lag|seek)",
                            "read",
                            "topic create",
                            "create",
                            "topic delete",
                            "delete",
                            "topic replicate",
                            "alter_configs"),
            "group", Map.of("consume|group seek", "read", "group delete", "delete", "group config", "describe_configs"),
            "cluster",
                    Map.of(
                            "quota list",
                            "describe_configs",
                            "quota (?!list).*|cluster balance",
                            "alter_configs",
                            "(acl|user) (?!list).*|cluster (drain|remove|finalize)",
                            "alter"),
            "transactional-id", Map.of("transaction abort", "write"));

    private MissingAcl() {}

    /** The failure of a request that needs another operation than the other requests of its command. */
    public static final class Needs extends ExecutionException {
        private static final long serialVersionUID = 1L;

        private final String operation;

        public Needs(String operation, ExecutionException failure) {
            super(failure);
            this.operation = operation;
        }
    }

    /** A sentence; empty if the failure is no refusal. */
    public static Optional<String> of(Throwable failure, CommandSpec command) {
        Throwable cause = failure;
        while (cause != null && !(cause instanceof AuthorizationException)) {
            cause = cause.getCause();
        }
        if (cause == null) {
            return Optional.empty();
        }
        String name = command.qualifiedName().replaceFirst("^barnabas ", "");
        // A producer that may write to no topic gets no id, which is a refusal on the cluster.
        String kind = cause instanceof ClusterAuthorizationException
                        && operation("topic", name).equals("write")
                ? "topic"
                : kind(cause);
        String usual =
                name.equals("group config") && changesSettings(command) ? "alter_configs" : operation(kind, name);
        String operation = failure instanceof Needs needs ? needs.operation : usual;
        String user = user(command);
        Optional<String> resource =
                kind.equals("cluster") ? Optional.empty() : Optional.of(resource(cause, kind, command));
        return Optional.of(
                Printable.of("The user '" + user + "' needs " + operation.toUpperCase(Locale.ROOT) + " on the " + kind
                        + resource.map(named -> " '" + named + "'").orElse("")
                        + ". An administrator allows it with: barnabas acl create --user " + ShellWords.quoted(user)
                        + " --operation "
                        + operation + " --" + kind
                        + resource.map(named -> " " + ShellWords.quoted(named)).orElse("")));
    }

    private static boolean changesSettings(CommandSpec command) {
        return Stream.of("--set", "--delete")
                .anyMatch(option -> !command.findOption(option).stringValues().isEmpty());
    }

    private static String kind(Throwable refusal) {
        if (refusal instanceof TopicAuthorizationException) {
            return "topic";
        } else if (refusal instanceof GroupAuthorizationException) {
            return "group";
        }
        return refusal instanceof TransactionalIdAuthorizationException ? "transactional-id" : "cluster";
    }

    private static String operation(String kind, String command) {
        return NEEDED.getOrDefault(kind, Map.of()).entrySet().stream()
                .filter(needed -> command.matches(needed.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("describe");
    }

    /** What the broker has named, or else what the command line has. */
    private static String resource(Throwable refusal, String kind, CommandSpec command) {
        if (refusal instanceof TopicAuthorizationException refused
                && !refused.unauthorizedTopics().isEmpty()) {
            return String.join(",", new TreeSet<>(refused.unauthorizedTopics()));
        }
        String label = kind.equals("transactional-id") ? "ID" : kind.toUpperCase(Locale.ROOT);
        return command.args().stream()
                .filter(argument -> argument.paramLabel().equals(label)
                        && !argument.stringValues().isEmpty())
                .map(argument -> String.join(",", argument.stringValues()))
                .findFirst()
                .orElse(label);
    }

    /** The name as a broker with default rules sees it. */
    private static String user(CommandSpec command) {
        Map<String, String> settings = command.mixins().values().stream()
                .map(CommandSpec::userObject)
                .filter(ConnectionOptions.class::isInstance)
                .map(options -> ((ConnectionOptions) options).settings())
                .findFirst()
                .orElse(Map.of());
        if (ClientSettings.usesSasl(settings)) {
            Matcher name = USER_NAME.matcher(settings.getOrDefault(SaslConfigs.SASL_JAAS_CONFIG, ""));
            return name.find() ? name.group(1) : "NAME IN THE TOKEN";
        }
        return ClientSettings.usesTls(settings) ? Trust.subject(settings).orElse("ANONYMOUS") : "ANONYMOUS";
    }
}
