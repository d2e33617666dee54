package barnabas.server.config;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.utils.Utils;

/**
 * Prints as properties what Kafka's broker understands in a file. It runs with the jars of this broker, which the
 * compiler of the tests does not see.
 */
public final class KafkasReading {
    private static final List<String> OF_LISTENERS =
            List.of("sasl.enabled.mechanisms", "ssl.keystore.location", "ssl.truststore.location");

    private KafkasReading() {}

    public static void main(String[] arguments) throws Exception {
        AbstractConfig kafka = (AbstractConfig) Class.forName("kafka.server.KafkaConfig")
                .getMethod("fromProps", Properties.class, boolean.class)
                .invoke(null, Utils.loadProps(arguments[0]), false);
        Properties read = new Properties();
        kafka.values().forEach((name, value) -> read.put(name, text(kafka.typeOf(name), value)));
        read.put("log.retention.ms", call(kafka, "logRetentionTimeMillis").toString());
        read.put("log.roll.ms", call(kafka, "logRollTimeMillis").toString());
        for (Endpoint listener : endpoints(kafka, "dataPlaneListeners")) {
            String name = listener.listener().toLowerCase(Locale.ROOT);
            read.put("bound." + name, listener.securityProtocol() + " " + address(listener));
            Map<String, Object> own = kafka.valuesWithPrefixOverride("listener.name." + name + ".");
            OF_LISTENERS.forEach(key -> read.put(name + "." + key, text(kafka.typeOf(key), own.get(key))));
        }
        for (Endpoint listener : endpoints(kafka, "effectiveAdvertisedBrokerListeners")) {
            read.put("advertised." + listener.listener().toLowerCase(Locale.ROOT), address(listener));
        }
        read.store(System.out, null);
    }

    private static String text(ConfigDef.Type type, Object value) {
        return value == null ? "" : ConfigDef.convertToString(value, type);
    }

    private static String address(Endpoint listener) {
        return Utils.formatAddress(listener.host() == null ? "0.0.0.0" : listener.host(), listener.port());
    }

    private static List<Endpoint> endpoints(AbstractConfig kafka, String getter) throws Exception {
        Method asJava = Class.forName("scala.jdk.javaapi.CollectionConverters")
                .getMethod("asJava", Class.forName("scala.collection.Seq"));
        return ((List<?>) asJava.invoke(null, call(kafka, getter)))
                .stream().map(Endpoint.class::cast).toList();
    }

    private static Object call(AbstractConfig kafka, String getter) throws Exception {
        return kafka.getClass().getMethod(getter).invoke(kafka);
    }
}
