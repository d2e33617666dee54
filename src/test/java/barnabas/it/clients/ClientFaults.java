package barnabas.it.clients;

/** The cases that a client also fails on Apache Kafka. {@code docs/reference/compatibility.md} lists them. */
final class ClientFaults {
    private ClientFaults() {}

    /** @param role the name of a producer, or {@link Trial#CONSUMER} */
    static boolean failsOnKafka(Library library, Situation situation, String role) {
        return false;
    }
}
