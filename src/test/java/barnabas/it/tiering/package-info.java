/** Tiered storage while its bucket is slow, narrow or refuses, and while its readers are slow. */
package barnabas.it.tiering;
