package barnabas.it.queue;

import java.util.Map;

/** The ways in which Kafka's share consumer acknowledges and acquires records. */
enum Mode {
    IMPLICIT_BATCHES("implicit", "batch_optimized"),
    IMPLICIT_LIMIT("implicit", "record_limit"),
    EXPLICIT_BATCHES("explicit", "batch_optimized"),
    EXPLICIT_LIMIT("explicit", "record_limit");

    private final String acknowledging;
    private final String acquiring;

    Mode(String acknowledging, String acquiring) {
        this.acknowledging = acknowledging;
        this.acquiring = acquiring;
    }

    boolean isExplicit() {
        return acknowledging.equals("explicit");
    }

    Map<String, Object> settings() {
        return Map.of("share.acknowledgement.mode", acknowledging, "share.acquire.mode", acquiring);
    }
}
