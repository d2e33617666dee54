package barnabas.cli.access;

import barnabas.cli.common.CommandFailure;
import barnabas.config.ByteSizes;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that say whom quotas limit. */
final class QuotaOptions {
    /** Stands for each one that has no quota of its own. */
    static final String DEFAULT = "*";

    @Option(names = "--user", paramLabel = "NAME", description = "A user; * for each")
    private @Nullable String user;

    @Option(names = "--client-id", paramLabel = "ID", description = "A client id; * for each")
    private @Nullable String clientId;

    @Option(names = "--ip", paramLabel = "ADDRESS", description = "The IP address of a client; * for each")
    private @Nullable String ip;

    /** @throws CommandFailure (usage) if no client could ever match */
    ClientQuotaEntity entity() {
        return entity(
                user == null ? null : AccessNames.user(user), ip == null ? null : AccessNames.address("--ip", ip));
    }

    /** With the names exactly as they were typed. Other tools and older versions set such quotas. */
    ClientQuotaEntity literalEntity() {
        return entity(user, ip);
    }

    private ClientQuotaEntity entity(@Nullable String userName, @Nullable String address) {
        Map<String, @Nullable String> names = new HashMap<>();
        put(names, ClientQuotaEntity.USER, userName);
        put(names, ClientQuotaEntity.CLIENT_ID, clientId);
        put(names, ClientQuotaEntity.IP, address);
        if (names.isEmpty()) {
            throw CommandFailure.usage("Say whom it is about: --user, --client-id or --ip.");
        }
        return new ClientQuotaEntity(names);
    }

    private static void put(Map<String, @Nullable String> names, String type, @Nullable String name) {
        if (name != null) {
            names.put(type, name.equals(DEFAULT) ? null : name);
        }
    }

    /** A number of bytes such as {@code 500000}, {@code 10MB} or {@code 64KiB}. */
    static final class Bytes implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            try {
                return (double)
                        ByteSizes.read(ConfigValueFactory.fromAnyRef(text).atKey("bytes"), "bytes");
            } catch (ConfigException invalid) {
                throw new TypeConversionException("'" + text + "' is no number of bytes, such as 10MB");
            }
        }
    }

    /** The options that say how much. */
    static final class Limits {
        @Option(
                names = "--produce",
                paramLabel = "BYTES",
                converter = Bytes.class,
                description = "What producers may send in a second, such as 10MB")
        private @Nullable Double produce;

        @Option(
                names = "--fetch",
                paramLabel = "BYTES",
                converter = Bytes.class,
                description = "What consumers may read in a second, such as 10MB")
        private @Nullable Double fetch;

        @Option(
                names = "--requests",
                paramLabel = "PERCENT",
                description = "Processor time that requests may take; one thread has 100")
        private @Nullable Double requests;

        @Option(
                names = "--partitions",
                paramLabel = "N",
                description = "Partitions that may be created or deleted in a second")
        private @Nullable Double partitions;

        @Option(
                names = "--connections",
                paramLabel = "N",
                description = "Connections that an address may open in a second")
        private @Nullable Double connections;

        List<ClientQuotaAlteration.Op> changes() {
            List<ClientQuotaAlteration.Op> changes = new ArrayList<>();
            add(changes, "producer_byte_rate", produce);
            add(changes, "consumer_byte_rate", fetch);
            add(changes, "request_percentage", requests);
            add(changes, "controller_mutation_rate", partitions);
            add(changes, "connection_creation_rate", connections);
            if (changes.isEmpty()) {
                throw CommandFailure.usage(
                        "Say how much: --produce, --fetch, --requests, --partitions or --connections.");
            }
            return changes;
        }

        private static void add(List<ClientQuotaAlteration.Op> changes, String quota, @Nullable Double limit) {
            if (limit != null) {
                changes.add(new ClientQuotaAlteration.Op(quota, limit));
            }
        }
    }
}
