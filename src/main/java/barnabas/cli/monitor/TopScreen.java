package barnabas.cli.monitor;

import barnabas.cli.common.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Formats {@link TopFigures} as text that fits the width and height of the screen. */
final class TopScreen {
    private static final int NAME_MAX = 40;
    private static final int NAME_MIN = 12;
    private static final String[] UNITS = {"B", "kB", "MB", "GB", "TB"};
    private static final double STEP = 1000;

    /** Width of the other columns in the widest table with names. */
    private static final int OTHER_COLUMNS = 44;

    private final int width;
    private final int height;

    TopScreen(int width, int height) {
        this.width = width;
        this.height = height;
    }

    /** All brokers come first. Topics and groups share the remaining lines. */
    List<String> lines(TopFigures figures) {
        List<String> lines = new ArrayList<>(brokers(figures));
        int rows = Math.max(0, height - lines.size());
        List<String> topics = topicLines(figures);
        List<String> groups = groups(figures);
        int half = rows / 2;
        int forTopics = Math.min(topics.size(), Math.max(half, rows - groups.size()));
        lines.addAll(topics.subList(0, forTopics));
        lines.addAll(groups.subList(0, Math.min(groups.size(), rows - forTopics)));
        return lines.stream()
                .limit(height)
                .map(line -> line.substring(0, Math.min(width, line.length())))
                .toList();
    }

    private List<String> brokers(TopFigures figures) {
        List<String> lines = table(
                new Table("BROKER", "CPU", "HEAP", "CONNECTIONS", "IN/S", "OUT/S", "LEADS", "UNDER-REPLICATED"),
                table -> figures.brokers()
                        .forEach(broker -> table.row(
                                broker.id(),
                                broker.cpu() == null ? "-" : percent(broker.cpu()),
                                percent(broker.heap()),
                                broker.connections(),
                                bytes(broker.bytesIn()),
                                bytes(broker.bytesOut()),
                                broker.leads(),
                                broker.underReplicated())));
        figures.silent().forEach(broker -> lines.add("broker " + broker + " does not answer"));
        return lines;
    }

    private List<String> topicLines(TopFigures figures) {
        List<String> lines = new ArrayList<>(List.of(""));
        lines.addAll(table(
                new Table("TOPIC", "RECORDS/S", "IN/S", "OUT/S"),
                table -> figures.topics().stream()
                        .limit(height)
                        .forEach(topic -> table.row(
                                displayName(topic.name()),
                                String.format(Locale.ROOT, "%,.0f", topic.recordsIn()),
                                bytes(topic.bytesIn()),
                                bytes(topic.bytesOut())))));
        return lines;
    }

    private List<String> groups(TopFigures figures) {
        List<String> lines = new ArrayList<>(List.of(""));
        lines.addAll(table(
                new Table("GROUP", "STATE", "MEMBERS", "LAG"),
                table -> figures.groups().stream()
                        .limit(height)
                        .forEach(group -> table.row(
                                displayName(group.name()),
                                group.state(),
                                group.members(),
                                group.lag() == null ? "-" : String.format(Locale.ROOT, "%,d", group.lag())))));
        return lines;
    }

    private static List<String> table(Table table, Consumer<Table> rows) {
        rows.accept(table);
        return new ArrayList<>(table.toString().lines().toList());
    }

    private String displayName(String name) {
        int most = Math.min(NAME_MAX, Math.max(NAME_MIN, width - OTHER_COLUMNS));
        return name.length() <= most ? name : name.substring(0, most - 1) + "~";
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.0f%%", share * 100);
    }

    /** A number of bytes with a unit, such as {@code 12.3 MB}. */
    static String bytes(double count) {
        double amount = count;
        int unit = 0;
        while (amount >= STEP && unit < UNITS.length - 1) {
            amount /= STEP;
            unit++;
        }
        return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", amount, UNITS[unit]);
    }
}
