package barnabas.cli.bench;

import akka.NotUsed;
import akka.stream.javadsl.Source;
import barnabas.cli.bench.BenchLoad.Planned;
import barnabas.cli.common.Progress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Schedules the records of a benchmark and measures when they are done. The first record is sent alone and not
 * measured, because it includes the time to open connections.
 */
final class BenchSending {
    private final BenchLoad load;
    private final BenchOptions options;
    private final long rate;
    private final Progress progress;
    private final byte[][] values;
    private final CompletableFuture<Source<Planned, NotUsed>> others = new CompletableFuture<>();
    private volatile BenchMeter meter = new BenchMeter(System.nanoTime());

    /** @param rate records per second; 0 for as many as possible */
    BenchSending(BenchLoad load, BenchOptions options, long rate, Progress progress) {
        this.load = load;
        this.options = options;
        this.rate = rate;
        this.progress = progress;
        this.values = load.values();
    }

    /** The records to send, each as soon as it is due. */
    Source<Planned, NotUsed> planned() {
        return Source.single(Planned.FIRST).concat(Source.completionStageSource(others));
    }

    byte[] value(Planned planned) {
        return values[(int) (planned.number() % values.length)];
    }

    /** A record was acknowledged or read. */
    void onRecordDone(long intendedNanos) {
        long now = System.nanoTime();
        if (intendedNanos == Planned.FIRST.intendedNanos()) {
            meter = new BenchMeter(now);
            others.complete(BenchLoad.source(new Pace(now, rate), options.records(), now + options.nanos()));
        } else {
            meter.record(load.size(), intendedNanos, now);
            progress.update(meter.records());
        }
    }

    /** Ends the sending if the first record is not done when {@code end} completes, or after {@code timeoutMs}. */
    void endUnlessBegun(CompletableFuture<?> end, long timeoutMs) {
        end.whenComplete((done, failure) -> others.complete(Source.empty()));
        others.completeOnTimeout(Source.empty(), timeoutMs, TimeUnit.MILLISECONDS);
    }

    BenchMeter meter() {
        return meter;
    }
}
