/**
 * Decides what a mirror does: which topics it creates, and what it appends for a response of its source. It has no
 * actors, sockets or clocks. {@code docs/internals/mirror.md} has the rules.
 */
@NullMarked
package barnabas.mirror;

import org.jspecify.annotations.NullMarked;
