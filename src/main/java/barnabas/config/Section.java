package barnabas.config;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Collects the settings that a class declares, one row each. */
final class Section {
    private final List<Setting<?>> rows = new ArrayList<>();

    List<Setting<?>> rows() {
        return List.copyOf(rows);
    }

    void add(Setting<?> row) {
        rows.add(row);
    }

    SettingBuilder<Boolean> bool(String name, boolean byDefault) {
        return setting(name, ValueType.BOOLEAN, byDefault);
    }

    SettingBuilder<Integer> integer(String name, int byDefault) {
        return setting(name, ValueType.INTEGER, byDefault);
    }

    SettingBuilder<Long> bytes(String name, long byDefault) {
        return setting(name, ValueType.BYTES, byDefault);
    }

    /** Bytes that have to fit into one array. */
    SettingBuilder<Integer> buffer(String name, int byDefault) {
        return setting(name, ValueType.BUFFER_BYTES, byDefault);
    }

    SettingBuilder<Duration> time(String name, Duration byDefault) {
        return setting(name, ValueType.TIME, byDefault);
    }

    SettingBuilder<String> text(String name, String byDefault) {
        return setting(name, ValueType.TEXT, byDefault);
    }

    SettingBuilder<String> host(String name, String byDefault) {
        return text(name, byDefault).limits(new Limits.Host());
    }

    SettingBuilder<Integer> port(String name, int byDefault) {
        return integer(name, byDefault).limits(Limits.between(0, 65_535));
    }

    <T> SettingBuilder<T> setting(String name, ValueType<T> type, T byDefault) {
        return new SettingBuilder<>(this, name, type, byDefault);
    }

    /** A setting that the configuration file does not have. */
    <T> SettingBuilder<T> onlyKafka(ValueType<T> type, T byDefault) {
        return setting("", type, byDefault);
    }
}
