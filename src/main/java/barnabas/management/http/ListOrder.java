package barnabas.management.http;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The order that the parameter {@code sort} asks for: a column, or a minus and a column for the descending order.
 * Figures change between two requests, so a page of such a list begins after a number of items, and not after a name.
 */
public record ListOrder<T>(Comparator<T> comparator) {
    private static final String SORT = "sort";

    /** A column of figures. An unknown figure is lower than all others. */
    public static <T> Comparator<T> byNumber(Function<T, @Nullable Number> figure) {
        return Comparator.comparingDouble(item -> {
            Number number = figure.apply(item);
            return number == null ? Double.NEGATIVE_INFINITY : number.doubleValue();
        });
    }

    /** Empty without the parameter. Throws a {@link Refusal} if it names none of the columns. */
    public static <T> Optional<ListOrder<T>> of(Map<String, String> parameters, Map<String, Comparator<T>> columns) {
        String sort = parameters.get(SORT);
        if (sort == null) {
            return Optional.empty();
        }
        boolean descending = sort.startsWith("-");
        Comparator<T> column = columns.get(descending ? sort.substring(1) : sort);
        if (column == null) {
            throw Refusal.badField(
                    SORT,
                    "sort=" + sort + ": it must be one of " + String.join(", ", new TreeSet<>(columns.keySet()))
                            + ". A minus before the name reverses the order.");
        }
        return Optional.of(new ListOrder<>(descending ? column.reversed() : column));
    }

    /** The page that {@code limit} and {@code after} ask for. Equal items keep the order of {@code all}. */
    public NamedPage<T> page(List<T> all, boolean incomplete, Map<String, String> parameters) {
        long after = Parameters.number(parameters, "after", 0, Integer.MAX_VALUE, 0);
        int limit = RequestLimits.pageSize(parameters);
        return new NamedPage<>(
                all.stream().sorted(comparator).skip(after).limit(limit).toList(),
                incomplete,
                after + limit < all.size() ? Long.toString(after + limit) : null);
    }
}
