/** The schema registry with brokers in processes of their own: faults, a small heap, and its costs. */
package barnabas.it.schemas;
