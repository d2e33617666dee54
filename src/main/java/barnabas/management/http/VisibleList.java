package barnabas.management.http;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What a visitor may see of a list that is sorted by names. The brokers that have the items do not know the visitor. So
 * their pages are read until the visitor's page is full, and its {@code next} is never a hidden name.
 *
 * @param all reads a page of the whole list, by its limit and the name after which it begins
 * @param visible tests a name
 */
public record VisibleList<T>(
        BiFunction<Integer, String, CompletionStage<NamedPage<T>>> all,
        Function<T, String> name,
        Predicate<String> visible) {
    public CompletionStage<NamedPage<T>> page(int limit, String after) {
        return all.apply(limit, after).thenCompose(first -> fill(limit, new ArrayList<>(), false, first));
    }

    private CompletionStage<NamedPage<T>> fill(int limit, List<T> found, boolean wasIncomplete, NamedPage<T> read) {
        List<T> shown = read.items().stream()
                .filter(item -> visible.test(name.apply(item)))
                .toList();
        found.addAll(shown);
        boolean incomplete = wasIncomplete || read.incomplete();
        String next = read.next();
        if (found.size() > limit) {
            return CompletableFuture.completedFuture(new NamedPage<>(
                    List.copyOf(found.subList(0, limit)), incomplete, name.apply(found.get(limit - 1))));
        }
        // If nothing in a page is hidden, its next is not either.
        if (next == null || shown.size() == read.items().size()) {
            return CompletableFuture.completedFuture(new NamedPage<>(found, incomplete, next));
        }
        return all.apply(RequestLimits.PAGE_MAX, next).thenCompose(more -> fill(limit, found, incomplete, more));
    }
}
