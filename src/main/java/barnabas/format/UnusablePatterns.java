package barnabas.format;

import barnabas.schema.SchemaRefusal;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Finds the patterns of a JSON Schema with which Barnabas cannot check a record, although clients with other libraries can. */
public final class UnusablePatterns {
    private UnusablePatterns() {}

    /** A sentence for each one in this text, without its references. */
    public static List<String> of(String jsonSchema) {
        List<String> faults = new ArrayList<>();
        for (String pattern :
                new TreeSet<>(JsonDocuments.of(jsonSchema, List.of()).patterns())) {
            try {
                JsonPatterns.compile(pattern);
            } catch (SchemaRefusal unusable) {
                faults.add(String.valueOf(unusable.getMessage()));
            }
        }
        return faults;
    }
}
