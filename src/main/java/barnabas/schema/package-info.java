/**
 * Decides what the schema registry stores and answers. {@code docs/internals/schemas.md} defines the rules (R). The text of
 * a schema is parsed elsewhere, on another thread: see {@link barnabas.schema.Analysis}.
 */
@NullMarked
package barnabas.schema;

import org.jspecify.annotations.NullMarked;
