package barnabas.bench.figures;

/** The systems that are compared. */
public enum Contender {
    BARNABAS("Barnabas"),
    /** With its default settings. */
    KAFKA("Apache Kafka"),
    /** With as many threads as the machine has processors. */
    KAFKA_TUNED("Apache Kafka, tuned"),
    /** The newest release of Barnabas. It takes part in any row, but only if the options name it. */
    RELEASE("Barnabas " + Contender.RELEASE_VERSION);

    public static final String RELEASE_VERSION = "0.3.0";

    private final String label;

    Contender(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    public boolean isKafka() {
        return this == KAFKA || this == KAFKA_TUNED;
    }
}
