package barnabas.balance;

import java.util.List;

/** The range around the mean in which a load counts as even (rule W6). */
record Band(Measure measure, double mean, double width) {
    static Band of(Measure measure, List<BrokerLoad> brokers) {
        double mean = measure.mean(brokers);
        return new Band(measure, mean, measure.band(mean));
    }

    boolean separates(BrokerLoad fuller, BrokerLoad emptier) {
        return measure.of(fuller) - measure.of(emptier) > width;
    }

    /** How the excess of all brokers changes if a partition's load goes from one to another. */
    double excessChange(PartitionLoad partition, BrokerLoad from, BrokerLoad to) {
        double before = excess(measure.of(from)) + excess(measure.of(to));
        double after = excess(measure.of(from) - measure.of(partition, from))
                + excess(measure.of(to) + measure.of(partition, to));
        return after - before;
    }

    private double excess(double load) {
        double beyond = Math.max(0, Math.abs(load - mean) - width / 2);
        return beyond * beyond;
    }
}
