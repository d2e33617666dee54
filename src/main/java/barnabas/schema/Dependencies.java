package barnabas.schema;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Collects all that a schema refers to, also indirectly, within the limits of rule R17. */
public final class Dependencies {
    private final Function<SchemaReference, Schema> targets;
    private final Set<SchemaReference> seen = new HashSet<>();
    private final List<Analysis.Dependency> found = new ArrayList<>();

    private Dependencies(Function<SchemaReference, Schema> targets) {
        this.targets = targets;
    }

    /** {@code targets} finds the schema that a reference names, or throws a {@link SchemaRefusal}. */
    public static Analysis.Resolved resolve(Schema schema, Function<SchemaReference, Schema> targets) {
        Dependencies dependencies = new Dependencies(targets);
        dependencies.collect(schema);
        return new Analysis.Resolved(schema, dependencies.found);
    }

    private void collect(Schema schema) {
        for (SchemaReference reference : schema.references()) {
            if (seen.add(reference)) {
                if (seen.size() > SchemaLimits.REFERENCED_SCHEMAS_MAX) {
                    throw SchemaError.TOO_LARGE.because("The schema refers to more than "
                            + SchemaLimits.REFERENCED_SCHEMAS_MAX + " others, directly or indirectly.");
                }
                Schema dependency = targets.apply(reference);
                if (dependency.type() != schema.type()) {
                    throw SchemaError.INVALID_SCHEMA.because("The reference '" + reference.name()
                            + "' names a schema of the type " + dependency.type() + ", and not " + schema.type() + ".");
                }
                collect(dependency);
                found.add(new Analysis.Dependency(reference.name(), dependency));
            }
        }
    }
}
