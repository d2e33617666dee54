package barnabas.coordinator.transaction;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.metrics.TransactionMeter;
import barnabas.transaction.Notice;

/** Reports what happens to transactions: as metrics, and as events if operators have to know. */
record TransactionNotices(Events events, TransactionMeter meter) {
    void report(Notice notice, long nowMs) {
        reportEvent(notice, nowMs);
        recordMetrics(notice);
    }

    private void reportEvent(Notice notice, long nowMs) {
        if (notice instanceof Notice.Decided decided && decided.cause() == Notice.Cause.TIMED_OUT) {
            events.emit(Event.of(EventKind.TRANSACTION_TIMED_OUT, nowMs, "its producer did not end it in time")
                    .took(decided.ageMs())
                    .with("transactionalId", decided.transactionalId())
                    .with("clientId", decided.client())
                    .with("partitions", decided.partitions()));
        } else if (notice instanceof Notice.Fenced fenced) {
            events.emit(Event.of(EventKind.PRODUCER_FENCED, nowMs, "another producer uses its transactional id")
                    .with("transactionalId", fenced.transactionalId())
                    .with("clientId", fenced.client())
                    .with("by", fenced.byClient()));
        } else if (notice instanceof Notice.TimeoutRefused refused) {
            events.emit(Event.of(
                            EventKind.REQUEST_REFUSED,
                            nowMs,
                            "transaction.timeout.ms=" + refused.timeoutMs()
                                    + " is above the limit barnabas.transactions.timeout-max="
                                    + refused.timeoutMaxMs() + " ms")
                    .with("transactionalId", refused.transactionalId())
                    .with("clientId", refused.client()));
        }
    }

    private void recordMetrics(Notice notice) {
        if (notice instanceof Notice.Begun) {
            meter.begun();
        } else if (notice instanceof Notice.Decided decided) {
            switch (decided.cause()) {
                case COMMITTED -> meter.committed();
                case ABORTED -> meter.aborted();
                case TIMED_OUT -> meter.timedOut();
                case FENCED -> meter.fenced();
            }
        } else if (notice instanceof Notice.Ended ended) {
            meter.ended(ended.tookMs());
        } else if (notice instanceof Notice.Waited waited) {
            meter.waited(waited.tookMs());
        }
    }
}
