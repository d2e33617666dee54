package barnabas.broker.balance;

import barnabas.balance.UsageReport;
import barnabas.model.BrokerId;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Asks brokers for their usage (rule W2). Thread-safe. */
public interface UsageReports {
    /** The reports of the online brokers that answer in time. Never fails. */
    CompletionStage<Map<BrokerId, UsageReport>> collect();
}
