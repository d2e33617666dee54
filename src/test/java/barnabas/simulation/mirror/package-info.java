/** Simulates what a mirror does above consensus, with the real classes that decide it. */
package barnabas.simulation.mirror;
