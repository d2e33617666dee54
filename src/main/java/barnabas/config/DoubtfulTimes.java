package barnabas.config;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the times in a configuration that probably do not mean what their author thinks. HOCON reads a time without a
 * unit as milliseconds, and accepts negative times.
 */
public final class DoubtfulTimes {
    /** What is older than these is deleted. */
    private static final List<Setting<?>> RETENTIONS = List.of(LogRows.RETENTION_MS, GroupRows.OFFSETS_RETENTION);

    private static final Duration RETENTION_WITHOUT_UNIT_MIN = Duration.ofMinutes(1);

    private DoubtfulTimes() {}

    /**
     * Throws a {@link ConfigException} if a doubtful time would delete records or offsets at once.
     *
     * @param node the section {@code barnabas}, resolved
     */
    public static void requireHarmless(Config node) {
        Setting<Duration> offsets = GroupRows.OFFSETS_RETENTION;
        if (offsets.read(node).isNegative()) {
            throw offsets.invalidValue(
                    node, "a negative time would delete the offsets of an empty group at once: write one such as 7d");
        }
        for (Setting<?> retention : RETENTIONS) {
            String text = text(retention, node);
            Duration time = node.getDuration(retention.name());
            if (lacksUnit(text) && !time.isNegative() && time.compareTo(RETENTION_WITHOUT_UNIT_MIN) < 0) {
                throw retention.invalidValue(
                        node, "it " + withoutUnit(text, " and would delete almost everything at once"));
            }
        }
    }

    /**
     * A sentence if one of these settings of a topic or of the cluster is a retention that has probably lost its unit.
     *
     * @param typed the values as the user has written them
     */
    public static Optional<String> retentionWithoutUnit(Map<String, String> typed) {
        return Stream.of(LogRows.RETENTION_MS.topicName(), LogRows.RETENTION_MS.requiredBrokerName())
                .flatMap(name -> Stream.ofNullable(typed.get(name))
                        .map(Units::withoutSeparators)
                        .filter(number -> number.matches("\\+?\\d{1,18}")
                                && Long.parseLong(number) < RETENTION_WITHOUT_UNIT_MIN.toMillis())
                        .map(number -> name + " " + withoutUnit(number, " and keeps almost no record") + "."))
                .findFirst();
    }

    /**
     * One sentence for each doubtful time. It begins with the name of the setting, and says what to do.
     *
     * @param node the section {@code barnabas}, resolved
     */
    public static List<String> warnings(Config node) {
        return Settings.ofFile()
                .filter(setting -> setting.type().isTime())
                .flatMap(setting ->
                        warningFor(setting, node).map(doubt -> describeOrigin(setting, node) + " " + doubt).stream())
                .toList();
    }

    private static Optional<String> warningFor(Setting<?> setting, Config node) {
        String text = text(setting, node);
        Duration time = node.getDuration(setting.name());
        if (time.isNegative()) {
            return negativeWarning(setting, text, time).map(meaning -> "is " + text + ", which " + meaning);
        }
        return lacksUnit(text) && !time.isZero() ? Optional.of(withoutUnit(text, "")) : Optional.empty();
    }

    private static Optional<String> negativeWarning(Setting<?> setting, String text, Duration time) {
        if (!setting.type().equals(ValueType.TIME)) {
            String unlimited = setting.type().equals(ValueType.MILLIS_OR_UNLIMITED) ? "-1" : "0";
            return text.equals(unlimited)
                    ? Optional.empty()
                    : Optional.of("is negative and means no limit: write " + unlimited + ", or a time such as 168h");
        }
        // The broker reads a setting that Kafka's tools can change within the limits of those tools.
        String kafka = setting.brokerName();
        boolean ignored = kafka != null
                && setting.parsed(setting.brokerKey(kafka), KafkaUnit.of(kafka).text(time)) == null;
        return Optional.of("is negative and means " + (ignored ? "the default" : "no time at all")
                + ": write a positive time, such as 30s or 168h");
    }

    private static String withoutUnit(String number, String consequence) {
        return "has no unit, so it means %1$s milliseconds%2$s: add a unit, as in %1$sms, %1$ss or %1$sh"
                .formatted(number, consequence);
    }

    private static boolean lacksUnit(String time) {
        return !time.isEmpty() && !Character.isLetter(time.charAt(time.length() - 1));
    }

    private static String text(Setting<?> setting, Config node) {
        return node.getString(setting.name()).strip();
    }

    private static String describeOrigin(Setting<?> setting, Config node) {
        return "barnabas." + setting.name() + " ("
                + node.getValue(setting.name()).origin().description() + ")";
    }
}
