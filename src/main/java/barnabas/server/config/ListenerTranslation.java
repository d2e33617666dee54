package barnabas.server.config;

import barnabas.server.config.KafkaFile.Entry;
import com.typesafe.config.ConfigUtil;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates the listeners of a {@code server.properties}. Kafka compares their names in capital letters.
 *
 * @param ownHost the name of this machine, which Kafka advertises for a listener without a host
 */
record ListenerTranslation(KafkaFile file, Supplier<String> ownHost) {
    private static final Pattern LISTENER = Pattern.compile("(.+)://\\[?([^\\[\\]]*)]?:(\\d+)");
    private static final List<String> PROTOCOLS = List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");
    private static final String LISTENERS = "listeners";
    private static final String ADVERTISED = "advertised.listeners";
    private static final String PROTOCOL_MAP = "listener.security.protocol.map";

    private record Listener(String name, String host, String port) {}

    void translate() {
        Map<String, String> protocols = protocols();
        List<Listener> advertised = file.take(ADVERTISED).map(this::parse).orElse(List.of());
        List<Listener> listeners = takeClientListeners();
        SecurityTranslation security = new SecurityTranslation(file);
        for (Listener listener : listeners) {
            String name = listener.name().toLowerCase(Locale.ROOT);
            String section =
                    listener.equals(listeners.get(0)) ? "kafka" : ConfigUtil.joinPath("kafka", "listeners", name);
            writeAddress(section, listener, advertised);
            // Always written, because a further listener would otherwise have the protocol of the main one.
            String protocol = protocols.getOrDefault(listener.name(), listener.name());
            file.write(section + ".protocol", KafkaFile.plain(protocol), "listener " + listener.name());
            if (PROTOCOLS.contains(protocol)) {
                security.translateListener(section, name, protocol);
            } else {
                file.note(PROTOCOL_MAP + " has no protocol for " + listener.name() + ". Set " + section
                        + ".protocol to one of " + PROTOCOLS + ".");
            }
        }
        if (listeners.isEmpty()) {
            file.note("There is no listener for clients. Set kafka.host, kafka.port and kafka.protocol.");
        }
        security.translateAcls();
    }

    /** The first becomes the main one. Clients rarely use the listener of the brokers, so that comes last. */
    private List<Listener> takeClientListeners() {
        List<String> ofControllers = Stream.of("controller.listener.names", "control.plane.listener.name")
                .flatMap(key -> file.take(key).stream())
                .flatMap(names -> names.list().stream())
                .map(ListenerTranslation::capitals)
                .toList();
        String ofBrokers = file.take(List.of("inter.broker.listener.name", "security.inter.broker.protocol"))
                .map(name -> capitals(name.value()))
                .orElse("PLAINTEXT");
        List<Listener> listeners =
                parse(file.take(LISTENERS).orElse(new Entry(LISTENERS, "PLAINTEXT://:9092"))).stream()
                        .filter(listener -> ofControllers.isEmpty()
                                ? !listener.name().startsWith("CONTROLLER")
                                : !ofControllers.contains(listener.name()))
                        .sorted(Comparator.comparing(listener -> listener.name().equals(ofBrokers)))
                        .toList();
        if (listeners.size() > 1 && listeners.getLast().name().equals(ofBrokers)) {
            file.note("Brokers of Barnabas have their own ports for each other. Remove the listener "
                    + ofBrokers.toLowerCase(Locale.ROOT) + " if no client uses it.");
        }
        return listeners;
    }

    private void writeAddress(String section, Listener bound, List<Listener> advertised) {
        String host = bound.host().isEmpty() ? "0.0.0.0" : bound.host();
        file.write(section + ".host", KafkaFile.quoted(host), LISTENERS);
        file.write(section + ".port", bound.port(), LISTENERS);
        Optional<Listener> configured = advertised.stream()
                .filter(other -> other.name().equals(bound.name()))
                .findFirst();
        String configuredHost = configured.orElse(bound).host();
        if (configuredHost.isEmpty() || Hosts.isWildcard(configuredHost)) {
            file.write(section + ".advertised-host", KafkaFile.quoted(ownHost.get()), "the name of this machine");
        } else if (configured.isPresent()) {
            file.write(section + ".advertised-host", KafkaFile.quoted(configuredHost), ADVERTISED);
        }
        configured.ifPresent(other -> file.write(section + ".advertised-port", other.port(), ADVERTISED));
    }

    private List<Listener> parse(Entry listeners) {
        return listeners.list().stream()
                .flatMap(text -> parse(listeners.key(), text).stream())
                .toList();
    }

    private Optional<Listener> parse(String key, String text) {
        Matcher parts = LISTENER.matcher(text);
        if (!parts.matches()) {
            file.note("'" + text + "' in " + key + " is not NAME://HOST:PORT, and was left out.");
            return Optional.empty();
        }
        return Optional.of(new Listener(capitals(parts.group(1)), parts.group(2), parts.group(3)));
    }

    private Map<String, String> protocols() {
        Map<String, String> protocols = new HashMap<>();
        for (String pair : file.take(PROTOCOL_MAP).map(Entry::list).orElse(List.of())) {
            int colon = pair.lastIndexOf(':');
            if (colon > 0) {
                protocols.put(capitals(pair.substring(0, colon)), capitals(pair.substring(colon + 1)));
            }
        }
        return protocols;
    }

    private static String capitals(String name) {
        return name.trim().toUpperCase(Locale.ROOT);
    }
}
