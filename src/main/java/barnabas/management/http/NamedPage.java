package barnabas.management.http;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A part of a list that is sorted by names.
 *
 * @param incomplete whether a broker has not answered, or does not know all of its items yet
 * @param next the name of the last item, null if nothing follows it
 */
public record NamedPage<T>(
        List<T> items, boolean incomplete, @Nullable String next) {
    /** A page ends after about this many characters of names, because it must fit into one message between brokers. */
    private static final int NAME_CHARS_MAX = 256 * 1024;

    /** The first {@code limit} items after the name {@code after}. */
    public static <T> NamedPage<T> of(Collection<T> all, Function<T, String> name, int limit, String after) {
        List<T> rest = all.stream()
                .filter(item -> name.apply(item).compareTo(after) > 0)
                .sorted(Comparator.comparing(name))
                .toList();
        List<T> page = new ArrayList<>();
        int characters = 0;
        for (T item : rest) {
            if (page.size() == limit || characters > NAME_CHARS_MAX) {
                break;
            }
            characters += name.apply(item).length();
            page.add(item);
        }
        return new NamedPage<>(page, false, page.size() == rest.size() ? null : name.apply(page.getLast()));
    }

    /**
     * The first {@code limit} items of the pages that several brokers have returned. A broker whose page was cut may
     * have further items behind its last one, so the merged page ends at the first such place.
     *
     * @param missing whether there is a broker whose page is not among them
     */
    public static <T> NamedPage<T> merge(
            Collection<NamedPage<T>> pages, boolean missing, Function<T, String> name, int limit) {
        NavigableMap<String, T> items = new TreeMap<>();
        String completeUpTo = null;
        for (NamedPage<T> page : pages) {
            page.items().forEach(item -> items.put(name.apply(item), item));
            completeUpTo = least(completeUpTo, page.next());
        }
        List<T> first = (completeUpTo == null ? items : items.headMap(completeUpTo, true))
                .values().stream().limit(limit).toList();
        boolean all = completeUpTo == null && first.size() == items.size();
        return new NamedPage<>(
                first,
                missing || pages.stream().anyMatch(NamedPage::incomplete),
                all || first.isEmpty() ? null : name.apply(first.getLast()));
    }

    /** The smaller of two names. Null means the end, and is larger than every name. */
    private static @Nullable String least(@Nullable String one, @Nullable String other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one.compareTo(other) <= 0 ? one : other;
    }
}
