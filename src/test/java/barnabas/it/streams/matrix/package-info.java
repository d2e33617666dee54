/**
 * Tests the guarantee of the streams client: no committed offset lies beyond a record that was not processed, and no
 * record is skipped or changed.
 *
 * <p>A {@code Case} combines a {@code Reader}, a {@code Way} to commit or write, a kind of {@code Work} and an {@code
 * End}. A {@code Trial} runs the case's program as a {@code Member} of a group, ends it, and lets a successor read the
 * rest. The {@code Checker} judges what the trial has seen. {@code Matrix} runs many trials side by side.
 */
package barnabas.it.streams.matrix;
