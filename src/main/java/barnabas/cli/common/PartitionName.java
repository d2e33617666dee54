package barnabas.cli.common;

/** A partition as the command line names it, such as {@code orders-3}. */
public record PartitionName(String topic, int partition) {
    public static PartitionName parse(String text) {
        int dash = text.lastIndexOf('-');
        String number = text.substring(dash + 1);
        if (dash < 1 || !number.matches("\\d{1,9}")) {
            throw CommandFailure.usage("'" + text + "' is not TOPIC-PARTITION, such as orders-3.");
        }
        return new PartitionName(text.substring(0, dash), Integer.parseInt(number));
    }
}
