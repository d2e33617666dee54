package barnabas.format;

import barnabas.schema.Analysis;
import barnabas.schema.Dependencies;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaId;
import barnabas.schema.SchemaReference;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** Where schemas are read for records. Each method may block, and throws a {@link SchemaRefusal} if it has no such schema. */
public interface SchemaSource {
    record Latest(int id, Schema schema) {}

    Schema byId(SchemaId id);

    /** Also finds a soft-deleted version. */
    Schema byReference(SchemaReference reference);

    Latest latestOf(String subject);

    /** Reads all that a schema refers to, and stops as soon as that is more than {@code bytesMax} together. */
    default Analysis.Resolved resolve(Schema schema, long bytesMax) {
        AtomicLong bytes = new AtomicLong();
        UnaryOperator<Schema> counted = each -> {
            if (bytes.addAndGet(each.bytes()) > bytesMax) {
                throw SchemaError.TOO_LARGE.because("With all that it refers to, it has more than " + bytesMax
                        + " bytes, which is the limit for records here.");
            }
            return each;
        };
        return Dependencies.resolve(counted.apply(schema), reference -> counted.apply(byReference(reference)));
    }
}
