package barnabas.cli.common;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;

/**
 * The client settings of the commands, under kafka-clients' names. The user's settings take precedence over the
 * defaults here. The bootstrap addresses are those that {@link ConnectionOptions} has chosen.
 */
public final class ClientConfigs {
    /** After this time, a connected broker that sends nothing counts as not responding. */
    public static final int TIMEOUT_MS = 20_000;

    private static final int REQUEST_TIMEOUT_MS = 10_000;
    /** Long enough for a broker to restart. */
    private static final int DELIVERY_TIMEOUT_MS = 30_000;
    /** Leaves room for the fields around the longest line. */
    private static final int LARGEST_REQUEST_BYTES = Lines.LONGEST_BYTES + 1024 * 1024;

    private ClientConfigs() {}

    static Map<String, Object> admin(String bootstrap, Map<String, String> overrides) {
        var config = common(bootstrap, overrides);
        config.putIfAbsent(
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                atLeastSumOf(TIMEOUT_MS, config, AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG));
        // A command ends too soon for its metrics to be useful to the broker (KIP-714).
        config.putIfAbsent(AdminClientConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        return config;
    }

    /** Idempotent and with acks=all, which are the defaults of kafka-clients. So lines keep their order. */
    static Map<String, String> producer(String bootstrap, Map<String, String> overrides) {
        var config = common(bootstrap, overrides);
        config.putIfAbsent(ProducerConfig.MAX_BLOCK_MS_CONFIG, TIMEOUT_MS);
        config.putIfAbsent(
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                atLeastSumOf(
                        DELIVERY_TIMEOUT_MS,
                        config,
                        ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG,
                        ProducerConfig.LINGER_MS_CONFIG));
        // The broker decides whether a record is too large, because its limit can be raised for each topic.
        config.putIfAbsent(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, LARGEST_REQUEST_BYTES);
        return withStringValues(config);
    }

    /** Reading does not create topics, and commits no offsets unless a group is given. */
    static Map<String, String> consumer(String bootstrap, Map<String, String> overrides) {
        var config = common(bootstrap, overrides);
        config.putIfAbsent(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        config.putIfAbsent(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        return withStringValues(config);
    }

    /**
     * The default of a timeout. It yields to the user's settings, because clients refuse a timeout that is shorter than
     * the sum of its {@code parts}.
     */
    private static int atLeastSumOf(int usual, Map<String, Object> config, String... parts) {
        long sum = 0;
        for (String part : parts) {
            sum += (Integer) ConfigDef.parseType(part, config.getOrDefault(part, 0), ConfigDef.Type.INT);
        }
        return (int) Math.min(Integer.MAX_VALUE, Math.max(usual, sum));
    }

    private static Map<String, String> withStringValues(Map<String, Object> config) {
        return config.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, each -> String.valueOf(each.getValue())));
    }

    private static Map<String, Object> common(String bootstrap, Map<String, String> overrides) {
        var config = new HashMap<String, Object>(overrides);
        config.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
        config.putIfAbsent(CommonClientConfigs.CLIENT_ID_CONFIG, "barnabas-cli");
        config.putIfAbsent(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS);
        return config;
    }
}
