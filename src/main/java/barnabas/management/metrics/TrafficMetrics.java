package barnabas.management.metrics;

import barnabas.metrics.Meters;
import barnabas.metrics.RequestMeter;
import barnabas.metrics.TopicMeter;
import java.util.Arrays;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** Metrics on this broker's traffic: requests by API, and Kafka's own metrics by topic. */
record TrafficMetrics(Meters meters) {
    private static final String TOPIC = "topic";

    void add(Families families) {
        families.gauge("barnabas_connections", "Open connections of Kafka clients.", meters.connections());
        families.gauge(
                "kafka_server_socket_server_metrics_connection_count",
                "Open connections of Kafka clients.",
                meters.connections());
        families.counter(
                "barnabas_connections_refused",
                "Connections refused because of a limit, or because the broker was stopping.",
                meters.connectionsRefused());
        families.counter(
                "barnabas_throttled_seconds",
                "Time for which connections had to wait because their clients had exceeded a quota.",
                meters.throttledMillis() / 1000.0);
        families.counter(
                "barnabas_scrubbed_bytes",
                "Bytes that the scrubber has read to find damage in logs.",
                meters.scrubbedBytes());
        for (ApiKeys api : ApiKeys.values()) {
            RequestMeter meter = meters.request(api);
            if (Arrays.stream(meter.latencies().counts()).sum() > 0) {
                addRequestMetrics(families, api.name, meter);
            }
        }
        for (Map.Entry<String, TopicMeter> topic : meters.topics().entrySet()) {
            addTopicMetrics(families, topic.getKey(), topic.getValue());
        }
    }

    private static void addRequestMetrics(Families families, String api, RequestMeter meter) {
        families.histogram(
                "barnabas_request_seconds",
                "Time from a request's arrival to its response. For fetches it includes the wait for records.",
                meter.latencies(),
                "api",
                api);
        families.counter("barnabas_request_bytes", "Bytes of requests.", meter.requestBytes(), "api", api);
        families.counter("barnabas_response_bytes", "Bytes of responses.", meter.responseBytes(), "api", api);
        families.counter(
                "barnabas_requests_failed",
                "Requests that failed because of an error in the broker.",
                meter.failures(),
                "api",
                api);
    }

    private static void addTopicMetrics(Families families, String topic, TopicMeter meter) {
        String kafka = "kafka_server_brokertopicmetrics_";
        families.counter(kafka + "messagesin", "Records written.", meter.messagesIn(), TOPIC, topic);
        families.counter(kafka + "bytesin", "Bytes of batches written.", meter.bytesIn(), TOPIC, topic);
        families.counter(kafka + "bytesout", "Bytes of batches read.", meter.bytesOut(), TOPIC, topic);
        families.counter(kafka + "totalproducerequests", "Writes to a partition.", meter.produces(), TOPIC, topic);
        families.counter(kafka + "failedproducerequests", "Refused writes.", meter.failedProduces(), TOPIC, topic);
        families.counter(kafka + "totalfetchrequests", "Reads of a partition.", meter.fetches(), TOPIC, topic);
        families.counter(kafka + "failedfetchrequests", "Refused reads.", meter.failedFetches(), TOPIC, topic);
    }
}
