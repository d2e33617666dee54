package barnabas.bench.figures;

/**
 * What a reader needs to repeat a trial.
 *
 * @param commit the last commit that has changed the product; empty if there are changes since, or no repository
 * @param machine its processors, memory and Java, in words
 * @param options the properties of the command that affect the figures
 */
public record Origin(String commit, String machine, String options) {}
