package barnabas.format;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.Schema;

/** Lists the fields of all records in an Avro schema. */
final class AvroFields {
    /** A field, and the record that has it. */
    record Located(Schema record, Schema.Field field) {
        /** For messages: {@code the field 'amount' of shop.Order}. */
        String describe() {
            return "the field '" + field.name() + "' of " + record.getFullName();
        }
    }

    private final Set<Schema> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<Located> fields = new ArrayList<>();

    private AvroFields() {}

    /** @param excluded records whose fields are left out */
    static List<Located> of(Schema root, List<Schema> excluded) {
        Set<String> excludedNames = excluded.stream().map(Schema::getFullName).collect(Collectors.toSet());
        AvroFields all = new AvroFields();
        all.visit(root);
        return all.fields.stream()
                .filter(located -> !excludedNames.contains(located.record().getFullName()))
                .toList();
    }

    /** A type, and all that it contains other than through the fields of a record. */
    static Stream<Schema> typesIn(Schema type) {
        Stream<Schema> inner = switch (type.getType()) {
            case ARRAY -> Stream.of(type.getElementType());
            case MAP -> Stream.of(type.getValueType());
            case UNION -> type.getTypes().stream();
            default -> Stream.empty();
        };
        return Stream.concat(Stream.of(type), inner.flatMap(AvroFields::typesIn));
    }

    private void visit(Schema type) {
        for (Schema record : typesIn(type)
                .filter(each -> each.getType() == Schema.Type.RECORD)
                .toList()) {
            if (visited.add(record)) {
                for (Schema.Field field : record.getFields()) {
                    fields.add(new Located(record, field));
                    visit(field.schema());
                }
            }
        }
    }
}
