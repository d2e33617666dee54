package barnabas.management.console;

import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * The addresses with which a list is sorted and paged. They keep its search. Public for the templates.
 *
 * @param search the parameters of the search
 * @param sort as for {@code /api}; empty for the order of the names
 */
public record ListLinks(String path, Map<String, String> search, String sort) {
    private static final String NAME = "name";

    /** The list by this column, or reversed if it has that order. Figures begin with the highest. */
    public String sortedBy(String column, boolean hasFigures) {
        boolean descends =
                direction(column).isEmpty() ? hasFigures : direction(column).equals("ascending");
        return link(descends ? "-" + column : column.equals(NAME) ? "" : column, "");
    }

    /** The value of {@code aria-sort}; empty unless the list is sorted by this column. */
    public String direction(String column) {
        if (sort.equals("-" + column)) {
            return "descending";
        }
        return column.equals(sort.isEmpty() ? NAME : sort) ? "ascending" : "";
    }

    /** The page after this {@code next}; the first one if it is empty. */
    public String page(String after) {
        return link(sort, after);
    }

    private String link(String order, String after) {
        Map<String, String> parameters = new HashMap<>(search);
        parameters.put("sort", order);
        parameters.put("after", after);
        return address(path, parameters);
    }

    /** Leaves out the parameters that are empty. */
    static String address(String path, Map<String, String> parameters) {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        new TreeMap<>(parameters).forEach((name, value) -> {
            if (!value.isEmpty()) {
                query.add(name + "=" + TextFilters.segment(value));
            }
        });
        return path + query;
    }
}
