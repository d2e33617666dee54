/** Measures what balancing costs clients. */
package barnabas.bench.balance;
