package barnabas.bench.figures;

import java.util.Locale;

/** Formats the tables of pages. */
public final class Cells {
    private Cells() {}

    /** A line of a table in Markdown. */
    public static String line(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    /** A number with three significant digits, or more before the point. */
    public static String number(double number) {
        double size = Math.abs(number);
        int decimals = size >= 100 ? 0 : size >= 10 ? 1 : 2;
        String text = String.format(Locale.ROOT, "%,." + decimals + "f", number);
        return text.contains(".") ? text.replaceAll("\\.?0+$", "") : text;
    }

    public static String interval(Spread spread) {
        return "[" + number(spread.low()) + ", " + number(spread.high()) + "]";
    }

    public static String name(Figure figure) {
        boolean needsNoComma = figure.unit().isEmpty() || figure.unit().startsWith("/");
        return figure.label() + (needsNoComma ? "" : ", ") + figure.unit();
    }
}
