package barnabas.bench;

import barnabas.bench.figures.Figure;
import java.util.List;
import java.util.Map;

/** Each turn drains the same records without order per key, and then with it. */
record OrderCost(Drain drain) implements QueueExercise {
    /** Other rows do not warm up the code that reads keys. */
    @Override
    public String load() {
        return "";
    }

    @Override
    public void prepare(Bout bout) throws Exception {
        drain.prepare(bout);
    }

    @Override
    public Outcome turn(Bout bout) throws Exception {
        Outcome without = drain.turn(bout, false);
        Outcome with = drain.turn(bout, true);
        double rateWithout = without.figures().get(Figure.RECORDS);
        double rate = with.figures().get(Figure.RECORDS);
        return Outcome.of(
                Map.of(Figure.RECORDS, rate, Figure.WITH_ORDER, rate / rateWithout),
                without.fault().isEmpty() ? with.fault() : without.fault(),
                List.of("without: " + without.raw(), "with: " + with.raw()));
    }

    @Override
    public void finish(Bout bout) throws Exception {
        drain.finish(bout);
    }
}
