package barnabas.it.streams.matrix;

/** A record of the input, as it was written there, or as a stream has seen it. */
record Entry(int partition, long offset, String text) {
    /** Reads the result of {@link #toString}. */
    static Entry parse(String line) {
        String[] parts = line.split("[@=]", 3);
        return new Entry(Integer.parseInt(parts[0]), Long.parseLong(parts[1]), parts[2]);
    }

    String position() {
        return partition + "@" + offset;
    }

    @Override
    public String toString() {
        return position() + "=" + text;
    }
}
