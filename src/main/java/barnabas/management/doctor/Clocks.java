package barnabas.management.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.TreeMap;

/**
 * How far each broker's clock is ahead of this machine's. The broker that answers {@code /api/load} reports its own
 * time, and how far the other brokers' clocks differ from it. Its own value is wrong by at most half of the time that
 * the request took, because the broker may have read its clock at any moment in between. For the other brokers, the
 * error of its own measurement is added.
 *
 * @param doubts by broker, why it deletes nothing by age at the moment; brokers that trust their clocks are missing
 */
record Clocks(Map<Integer, Skew> brokers, Map<Integer, String> doubts) {
    /** A difference in milliseconds. The true value is at most {@code withinMs} away. */
    record Skew(double aheadMs, double withinMs) {}

    /**
     * Evaluates a response of {@code /api/load}.
     *
     * @param askedMs when the request was sent, by this machine's clock
     * @param answeredMs when the response arrived
     */
    static Clocks of(JsonNode load, long askedMs, long answeredMs) {
        double middle = (askedMs + answeredMs) / 2.0;
        double half = (answeredMs - askedMs) / 2.0;
        double asked = load.path("timeMs").asLong() - middle;
        Map<Integer, Skew> brokers = new TreeMap<>();
        Map<Integer, String> doubts = new TreeMap<>();
        for (JsonNode broker : load.path("brokers")) {
            brokers.put(
                    broker.path("broker").asInt(),
                    new Skew(
                            asked + broker.path("aheadMs").asDouble(),
                            half + broker.path("withinMs").asDouble()));
            if (broker.hasNonNull("clockDoubt")) {
                doubts.put(
                        broker.path("broker").asInt(), broker.path("clockDoubt").asText());
            }
        }
        return new Clocks(brokers, doubts);
    }

    /** Takes the more exact value for each broker, and its newest doubt. */
    Clocks orBetter(Clocks other) {
        Map<Integer, Skew> best = new TreeMap<>(brokers);
        other.brokers.forEach(
                (broker, skew) -> best.merge(broker, skew, (one, two) -> two.withinMs() < one.withinMs() ? two : one));
        return new Clocks(best, other.doubts);
    }
}
