package barnabas.it.streams.matrix;

/** How the program processes a record. */
enum Work {
    /** With {@code mapAsync}. Several records are in flight, and they finish out of order. */
    ASYNCHRONOUS,
    /** With {@code map}, fused with the client's stages. The program also waits there for single commits and sends. */
    BLOCKING
}
