/** Measures what flushing costs one broker: the time of a replay, the load of the disk, and the wait of appends. */
package barnabas.bench.flush;
