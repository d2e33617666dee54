package barnabas.bench;

import barnabas.bench.figures.Contender;
import barnabas.bench.figures.Entry;
import barnabas.bench.figures.Goal;
import java.util.List;

/** A row of the comparison: what is measured on which brokers, and the goals. */
public record Row(Entry entry, Systems systems, List<Contender> contenders, Exercise exercise) {
    static Row of(String name, String title, Systems systems, Exercise exercise, Goal... goals) {
        return new Row(new Entry(name, title, List.of(goals)), systems, systems.contenders(), exercise);
    }

    /** The same row with only those contenders that are in {@code some}. */
    Row among(List<Contender> some) {
        return new Row(
                entry, systems, contenders.stream().filter(some::contains).toList(), exercise);
    }

    /** The same row with Apache Kafka's default settings, also where others are faster. */
    Row untuned() {
        return new Row(entry, systems, List.of(Contender.BARNABAS, Contender.KAFKA), exercise);
    }

    public String name() {
        return entry.name();
    }
}
