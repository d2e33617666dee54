package barnabas.it.streams.matrix;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The topics that the cases read. Many groups share each. */
enum Input {
    TEN_RECORDS(10),
    SHORT(10, 0, 9, 0, 5),
    /** Lasts through two rebalances, and has records for a second member whichever partitions it gets. */
    LONG(20, 20, 0, 20, 20);

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<Integer> sizes;

    Input(Integer... sizes) {
        this.sizes = List.of(sizes);
    }

    int partitions() {
        return sizes.size();
    }

    List<Entry> entries() {
        return IntStream.range(0, partitions())
                .boxed()
                .flatMap(partition -> IntStream.range(0, sizes.get(partition))
                        .mapToObj(offset -> new Entry(partition, offset, "text " + partition + "." + offset)))
                .toList();
    }

    /** The end offsets of the partitions that have records. */
    Map<Integer, Long> ends() {
        return entries().stream().collect(Collectors.groupingBy(Entry::partition, Collectors.counting()));
    }
}
