package barnabas.config;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigDef;

/**
 * How the configuration file and Kafka write the values of a setting.
 *
 * @param ofKafka the type in Kafka's tools, unless the row names another
 * @param reader reads a value from the file. A value of another type gives an exception that names its place
 * @param converter converts a value that {@link ConfigDef} has parsed
 */
record ValueType<T>(ConfigDef.Type ofKafka, BiFunction<Config, String, T> reader, Function<Object, T> converter) {
    static final ValueType<Boolean> BOOLEAN =
            new ValueType<>(ConfigDef.Type.BOOLEAN, Config::getBoolean, parsed -> (Boolean) parsed);

    static final ValueType<Integer> INTEGER =
            new ValueType<>(ConfigDef.Type.INT, Config::getInt, parsed -> ((Number) parsed).intValue());

    static final ValueType<Double> FRACTION =
            new ValueType<>(ConfigDef.Type.DOUBLE, Config::getDouble, parsed -> (Double) parsed);

    static final ValueType<Long> LONG =
            new ValueType<>(ConfigDef.Type.LONG, Config::getLong, parsed -> ((Number) parsed).longValue());

    static final ValueType<Long> BYTES =
            new ValueType<>(ConfigDef.Type.LONG, ByteSizes::read, parsed -> ((Number) parsed).longValue());

    /** Bytes that have to fit into one array. A larger number counts as the largest possible one. */
    static final ValueType<Integer> BUFFER_BYTES = new ValueType<>(
            ConfigDef.Type.INT,
            (node, path) -> (int) Math.min(Integer.MAX_VALUE - 64L, ByteSizes.read(node, path)),
            parsed -> ((Number) parsed).intValue());

    /** -1 if there is no limit. */
    static final ValueType<Long> BYTES_OR_UNLIMITED = new ValueType<>(
            ConfigDef.Type.LONG,
            (node, path) -> isUnlimited(node, path) ? -1 : ByteSizes.read(node, path),
            parsed -> ((Number) parsed).longValue());

    /** If Kafka's tools can change the time, they write it in milliseconds. */
    static final ValueType<Duration> TIME = new ValueType<>(
            ConfigDef.Type.LONG, Config::getDuration, parsed -> Duration.ofMillis(((Number) parsed).longValue()));

    /** Zero if there is no limit. Every negative time means that too. */
    static final ValueType<Duration> TIME_OR_UNLIMITED = new ValueType<>(
            ConfigDef.Type.LONG,
            (node, path) -> node.getDuration(path).isNegative() ? Duration.ZERO : node.getDuration(path),
            TIME.converter());

    /** -1 if there is no limit. As in Kafka, every negative time means that. */
    static final ValueType<Long> MILLIS_OR_UNLIMITED = new ValueType<>(
            ConfigDef.Type.LONG,
            (node, path) -> node.getDuration(path).isNegative()
                    ? -1
                    : node.getDuration(path).toMillis(),
            parsed -> ((Number) parsed).longValue());

    static final ValueType<String> TEXT =
            new ValueType<>(ConfigDef.Type.STRING, Config::getString, parsed -> (String) parsed);

    /** Capital letters in the file make no difference. */
    static final ValueType<String> WORD = new ValueType<>(
            ConfigDef.Type.STRING, (node, path) -> node.getString(path).toLowerCase(Locale.ROOT), parsed ->
                    (String) parsed);

    /** The same for a word that Kafka writes in capitals. */
    static final ValueType<String> CAPITALS = new ValueType<>(
            ConfigDef.Type.STRING, (node, path) -> node.getString(path).toUpperCase(Locale.ROOT), TEXT.converter());

    static final ValueType<List<String>> LIST = new ValueType<>(
            ConfigDef.Type.LIST,
            Config::getStringList,
            parsed -> ((List<?>) parsed).stream().map(String::valueOf).toList());

    static final ValueType<List<Integer>> INTEGERS = new ValueType<>(
            ConfigDef.Type.LIST,
            Config::getIntList,
            parsed -> ((List<?>) parsed)
                    .stream().map(each -> Integer.valueOf(String.valueOf(each))).toList());

    /** Settings with names that the user chooses. */
    static final ValueType<Config> SECTION =
            new ValueType<>(ConfigDef.Type.STRING, Config::getConfig, Config.class::cast);

    boolean isTime() {
        return equals(TIME) || equals(TIME_OR_UNLIMITED) || equals(MILLIS_OR_UNLIMITED);
    }

    private static boolean isUnlimited(Config node, String path) {
        return "-1".equals(node.getValue(path).unwrapped().toString());
    }
}
