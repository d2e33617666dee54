package barnabas.cli.access;

import barnabas.access.AclHosts;
import barnabas.cli.common.CommandFailure;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that say who may do what with which resources. */
final class AclOptions {
    private static final String ANY = AccessNames.ANY;

    /** The names of the options, as they were typed or as they are meant. */
    private record Names(String user, String host, List<String> topics) {}

    @Option(names = "--user", required = true, paramLabel = "NAME", description = "The user; * for everybody")
    private String user = "";

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description = "The IP address of the user's machine, or a range such as 10.0.0.0/8 (default: any)")
    private String host = ANY;

    @Option(names = "--topic", paramLabel = "NAME", description = "A topic, or several separated by commas; * for all")
    private List<String> topics = new ArrayList<>();

    @Option(names = "--group", paramLabel = "NAME", description = "A consumer group; * for all")
    private List<String> groups = new ArrayList<>();

    @Option(names = "--transactional-id", paramLabel = "ID", description = "A transactional id; * for all")
    private List<String> transactionalIds = new ArrayList<>();

    @Option(names = "--cluster", description = "The cluster as a whole")
    private boolean cluster;

    @Option(names = "--prefix", description = "The names are beginnings of names")
    private boolean prefix;

    @Option(names = "--deny", description = "Deny the operations instead of allowing them")
    private boolean deny;

    @Option(
            names = "--producer",
            description = "Everything that a producer needs: WRITE, DESCRIBE and CREATE on the topics")
    private boolean producer;

    @Option(
            names = "--consumer",
            description = "Everything that a consumer needs: READ and DESCRIBE on the topics, READ on the groups")
    private boolean consumer;

    @Option(
            names = "--operation",
            split = ",",
            paramLabel = "OPERATION",
            converter = OperationConverter.class,
            description = "Operations such as read, write, describe, create, delete, alter, two_phase_commit or all")
    private List<AclOperation> operations = new ArrayList<>();

    /**
     * One ACL for each combination.
     *
     * @throws CommandFailure (usage) if one of them could never match
     */
    List<AclBinding> bindings() {
        String fault = AclHosts.whyNeverMatches(host);
        if (fault != null) {
            throw CommandFailure.usage(fault);
        }
        return bindings(new Names(
                AccessNames.user(user),
                host,
                topics.stream()
                        .flatMap(text -> AccessNames.topics(text).stream())
                        .toList()));
    }

    /** The ACLs with the names exactly as they were typed. Other tools and older versions create such ACLs. */
    List<AclBinding> literalBindings() {
        return bindings(new Names(user, host, topics));
    }

    /**
     * One sentence for each option that probably does not do what the user expects.
     *
     * @throws CommandFailure (usage) if a denial would leave out a resource
     */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>(unusedWarnings());
        if (deny && !warnings.isEmpty()) {
            throw CommandFailure.usage(String.join(" ", warnings));
        }
        AccessNames.warningForUser(AccessNames.user(user)).ifPresent(warnings::add);
        groups.forEach(group -> AccessNames.warningForId("--group", group).ifPresent(warnings::add));
        transactionalIds.forEach(
                id -> AccessNames.warningForId("--transactional-id", id).ifPresent(warnings::add));
        return warnings;
    }

    /** {@code --producer} and {@code --consumer} have operations for some types of resources only. */
    private List<String> unusedWarnings() {
        List<String> unused = new ArrayList<>();
        if (!groups.isEmpty() && groupOperations().isEmpty()) {
            unused.add(unused("--producer", "--group", "read"));
        }
        if (!transactionalIds.isEmpty() && transactionOperations().isEmpty()) {
            unused.add(unused("--consumer", "--transactional-id", "write"));
        }
        if (cluster && operations.isEmpty()) {
            unused.add(unused(
                    producer ? "--producer" : "--consumer", "--cluster", producer ? "idempotent_write" : "describe"));
        }
        return unused;
    }

    private static String unused(String role, String resource, String operation) {
        return role + " makes no ACL for " + resource + ": give " + resource
                + " in a command of its own, such as with --operation " + operation + ".";
    }

    private List<AclBinding> bindings(Names names) {
        if (!producer && !consumer && operations.isEmpty()) {
            throw CommandFailure.usage("Say what is allowed: --producer, --consumer or --operation.");
        }
        List<AclBinding> all = new ArrayList<>();
        names.topics().forEach(topic -> all.addAll(of(names, resource(ResourceType.TOPIC, topic), topicOperations())));
        groups.forEach(group -> all.addAll(of(names, resource(ResourceType.GROUP, group), groupOperations())));
        transactionalIds.forEach(
                id -> all.addAll(of(names, resource(ResourceType.TRANSACTIONAL_ID, id), transactionOperations())));
        if (cluster) {
            all.addAll(of(names, resource(ResourceType.CLUSTER, Resource.CLUSTER_NAME), operations));
        }
        if (all.isEmpty()) {
            List<String> unused = unusedWarnings();
            throw CommandFailure.usage(
                    unused.isEmpty()
                            ? "Name what it is about: --topic, --group, --transactional-id or --cluster."
                            : String.join(" ", unused));
        }
        return all.stream().distinct().toList();
    }

    private List<AclOperation> groupOperations() {
        return operationsPlusIf(consumer, AclOperation.READ);
    }

    private List<AclOperation> transactionOperations() {
        return operationsPlusIf(producer, AclOperation.WRITE, AclOperation.DESCRIBE);
    }

    private List<AclOperation> topicOperations() {
        List<AclOperation> wanted =
                operationsPlusIf(producer, AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.CREATE);
        wanted.addAll(operationsPlusIf(consumer, AclOperation.READ, AclOperation.DESCRIBE));
        return wanted;
    }

    private List<AclOperation> operationsPlusIf(boolean also, AclOperation... implied) {
        List<AclOperation> wanted = new ArrayList<>(operations);
        if (also) {
            wanted.addAll(List.of(implied));
        }
        return wanted;
    }

    private ResourcePattern resource(ResourceType type, String name) {
        boolean beginning = prefix && type != ResourceType.CLUSTER && !name.equals(ANY);
        return new ResourcePattern(type, name, beginning ? PatternType.PREFIXED : PatternType.LITERAL);
    }

    private List<AclBinding> of(Names names, ResourcePattern resource, List<AclOperation> wanted) {
        String principal = AccessNames.USER_PREFIX + names.user();
        AclPermissionType permission = deny ? AclPermissionType.DENY : AclPermissionType.ALLOW;
        return wanted.stream()
                .map(operation -> new AclBinding(
                        resource, new AccessControlEntry(principal, names.host(), operation, permission)))
                .toList();
    }

    /** Also reads Kafka's spelling, such as DescribeConfigs. UNKNOWN and ANY are no operations of an ACL. */
    static final class OperationConverter implements ITypeConverter<AclOperation> {
        private static final Set<AclOperation> POSSIBLE =
                EnumSet.complementOf(EnumSet.of(AclOperation.UNKNOWN, AclOperation.ANY));

        @Override
        public AclOperation convert(String text) {
            return POSSIBLE.stream()
                    .filter(known -> known.name().replace("_", "").equalsIgnoreCase(text.replaceAll("[-_ ]", "")))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException(
                            "'" + text + "' is none of " + POSSIBLE.toString().toLowerCase(Locale.ROOT)));
        }
    }
}
