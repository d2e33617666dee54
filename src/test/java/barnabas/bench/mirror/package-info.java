/** Benchmarks that compare a mirror with MirrorMaker 2. */
package barnabas.bench.mirror;
