/**
 * Turns trials into what users read: the page {@code docs/comparison/README.md} and the README's table. Neither shows
 * our goals.
 */
package barnabas.bench.publish;
