package barnabas.schema;

/**
 * What a schema is recognized by, however a client writes it. The digests are stored, so that no stored schema has to be
 * parsed for that (rule R3).
 *
 * @param canonical the {@link Schema#digest} of its canonical form (rule R11)
 * @param normal that of its normal form (rule R12)
 */
public record Digests(String canonical, String normal) {}
