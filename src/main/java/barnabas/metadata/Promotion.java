package barnabas.metadata;

/** How a copy was promoted, and when by the wall clock. */
public record Promotion(boolean forced, long atMs) {}
