package barnabas.broker.balance;

import barnabas.balance.Plan;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The plans of this broker's balancer. Only the controller's broker has any, from feature level 3 on. Thread-safe. */
public interface Plans {
    /** The last plan. Returns at once. */
    Optional<Plan> latest();

    /** A plan that begins after this call, so it knows every change that this broker has applied before. */
    CompletionStage<Optional<Plan>> next();
}
