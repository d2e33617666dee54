package barnabas.transaction;

import barnabas.transaction.TransactionalId.Waiting;
import java.util.Iterator;

/** Judges requests to one transactional id by its current state, in their order. */
final class Decision {
    private final StepContext context;
    private final TransactionalId id;
    private final Additions additions;
    private final Endings endings;
    private final Initialization initialization;

    Decision(StepContext context) {
        this.context = context;
        this.id = context.id();
        this.additions = new Additions(context);
        this.endings = new Endings(context);
        this.initialization = new Initialization(context);
    }

    /** Judges a new request. If it cannot be answered yet, it waits. */
    void on(Waiting request) {
        if (!tryHandle(request, id.waiting.isEmpty())) {
            id.waiting.add(request);
        }
        additions.write();
    }

    /** Judges the requests that wait, because the state has changed. */
    void advance() {
        boolean isFirst = true;
        Iterator<Waiting> waiting = id.waiting.iterator();
        while (waiting.hasNext()) {
            Waiting next = waiting.next();
            if (tryHandle(next, isFirst)) {
                waiting.remove();
                context.out().report(new Notice.Waited(id.name, context.nowMs() - next.sinceMs()));
            } else {
                isFirst = false;
            }
        }
        additions.write();
    }

    /** @param isFirst whether no earlier request waits. Otherwise the request can only read (rule X4) */
    private boolean tryHandle(Waiting next, boolean isFirst) {
        TransactionRequest request = next.request();
        if (request instanceof TransactionRequest.AddPartitions
                || request instanceof TransactionRequest.AddOffsets
                || request instanceof TransactionRequest.Join) {
            return additions.add(next, isFirst);
        } else if (additions.isAdding()) {
            return false;
        }
        return request instanceof TransactionRequest.End
                ? endings.end(next, isFirst)
                : initialization.initialize(next, isFirst);
    }
}
