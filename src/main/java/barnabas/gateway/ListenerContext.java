package barnabas.gateway;

import barnabas.metrics.Meters;
import barnabas.sockets.Unauthenticated;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The limits, budgets and helpers that all connections of a Kafka listener share.
 *
 * @param listener its name
 * @param security what its clients have to do first
 * @param guards decide what clients may do that may not do everything
 * @param requests the budget for received bytes
 * @param responses the budget for unsent bytes. It is separate, so that slow readers cannot stop producers
 * @param unauthenticatedBytes the budget for what clients hold that have not authenticated yet
 * @param unauthenticated limits their number, on this listener
 * @param signals creates what tells a new connection of the loss of silent brokers
 * @param meters counts requests and connections
 * @param log logs what clients do wrong
 */
record ListenerContext(
        String listener,
        ListenerSecurity security,
        RequestParser parser,
        Map<ApiKeys, Guard<?, ?>> guards,
        Limits limits,
        ByteBudget requests,
        ByteBudget responses,
        ByteBudget unauthenticatedBytes,
        Unauthenticated unauthenticated,
        Supplier<LossSignals> signals,
        Meters meters,
        RateLimitedLog log) {
    /** More than on the other ports, because thousands of clients connect at the same moment when a broker is back. */
    static final int UNAUTHENTICATED_MAX = 4096;

    static Unauthenticated unauthenticatedOf(String listener) {
        return new Unauthenticated(listener.isEmpty() ? "kafka" : "kafka.listeners." + listener, UNAUTHENTICATED_MAX);
    }

    ListenerContext withListener(String name, ListenerSecurity other) {
        return new ListenerContext(
                name,
                other,
                parser,
                guards,
                limits,
                requests,
                responses,
                unauthenticatedBytes,
                unauthenticatedOf(name),
                signals,
                meters,
                log);
    }
}
