package barnabas.bench.figures;

/**
 * The goal for one figure of a row.
 *
 * @param divisor whose figure in the same pair Barnabas's is divided by
 * @param isByMedian whether the median decides, or the worse end of its interval
 * @param must the minimum
 * @param aim the value that we hope for
 */
public record Goal(Figure figure, Divisor divisor, boolean isByMedian, double must, double aim) {
    public enum Divisor {
        NONE,
        KAFKA,
        RELEASE
    }

    private static final int PAIRS_MIN = 5;

    /** A goal for Barnabas's figure divided by that of Apache Kafka in the same pair. */
    public static Goal ratio(Figure figure, double must, double aim) {
        return new Goal(figure, Divisor.KAFKA, false, must, aim);
    }

    /** A goal for the same ratio, which is reached if the median of the pairs reaches it. */
    public static Goal medianRatio(Figure figure, double must, double aim) {
        return new Goal(figure, Divisor.KAFKA, true, must, aim);
    }

    /** The same for Barnabas's figure divided by that of its newest release. */
    public static Goal ratioToRelease(Figure figure, double must, double aim) {
        return new Goal(figure, Divisor.RELEASE, true, must, aim);
    }

    public static Goal absolute(Figure figure, double must, double aim) {
        return new Goal(figure, Divisor.NONE, false, must, aim);
    }

    public boolean isRatio() {
        return divisor != Divisor.NONE;
    }

    public Verdict judge(Spread spread) {
        if (spread.samples() < PAIRS_MIN) {
            return Verdict.TOO_FEW_PAIRS;
        }
        double worse = figure.moreIsBetter() ? spread.low() : spread.high();
        double decisive = isByMedian ? spread.median() : worse;
        if (figure.reaches(decisive, aim)) {
            return Verdict.AIM_REACHED;
        }
        if (figure.reaches(decisive, must)) {
            return Verdict.MUST_REACHED;
        }
        return figure.reaches(spread.median(), must) ? Verdict.UNCERTAIN : Verdict.MISSED;
    }
}
