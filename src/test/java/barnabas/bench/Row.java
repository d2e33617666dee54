package barnabas.bench;

import barnabas.bench.figures.Contender;
import barnabas.bench.figures.Entry;
import barnabas.bench.figures.Goal;
import java.util.List;
import java.util.stream.Stream;

/** A row of the comparison: what is measured on which brokers, and the goals. */
public record Row(Entry entry, Systems systems, List<Contender> contenders, Exercise exercise) {
    static Row of(String name, String title, Systems systems, Exercise exercise, Goal... goals) {
        return new Row(new Entry(name, title, List.of(goals)), systems, systems.contenders(), exercise);
    }

    /** The same row with only those contenders that are in {@code some}, and with the release if that is among them. */
    Row among(List<Contender> some) {
        List<Contender> left = Stream.concat(contenders.stream(), Stream.of(Contender.RELEASE))
                .filter(some::contains)
                .distinct()
                .toList();
        return new Row(entry, systems, left, exercise);
    }

    /** The same row with Apache Kafka's default settings, also where others are faster. */
    Row untuned() {
        return new Row(entry, systems, List.of(Contender.BARNABAS, Contender.KAFKA), exercise);
    }

    public String name() {
        return entry.name();
    }
}
