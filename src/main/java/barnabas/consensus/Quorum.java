package barnabas.consensus;

/** Computes majorities, and the highest offset or time that a majority has reached. */
final class Quorum {
    private Quorum() {}

    static int majority(int voters) {
        return voters / 2 + 1;
    }

    /** The highest value that a majority of the values reaches. Sorts the array. */
    static long reachedByMajority(long[] values) {
        return reachedBy(values, majority(values.length));
    }

    /**
     * The highest value that {@code count} of the values reach, or the lowest value if there are fewer. Sorts the
     * array.
     */
    static long reachedBy(long[] values, int count) {
        // Each step has several such arrays, of one to five values.
        for (int next = 1; next < values.length; next++) {
            for (int at = next; at > 0 && values[at - 1] > values[at]; at--) {
                long larger = values[at - 1];
                values[at - 1] = values[at];
                values[at] = larger;
            }
        }
        return values[Math.max(0, values.length - count)];
    }
}
