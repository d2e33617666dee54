package barnabas.format;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/**
 * Finds the values that a reader would take for others, because it has another logical type, and the symbols that it lacks (rule
 * R16). Avro's own check ignores logical types, so it passes a change from milliseconds to microseconds.
 */
final class AvroChangedValues {
    /** The names of the records and enums that have been compared. */
    private final Set<List<String>> compared = new HashSet<>();

    private final List<String> causes = new ArrayList<>();

    private AvroChangedValues() {}

    static Stream<String> between(Schema reader, Schema writer) {
        AvroChangedValues changes = new AvroChangedValues();
        changes.compare(reader, writer, "the schema");
        return changes.causes.stream();
    }

    private void compare(Schema read, Schema written, String place) {
        if (written.isUnion()) {
            written.getTypes().forEach(branch -> compare(read, branch, place));
        } else if (read.isUnion()) {
            branchesFor(read, written).forEach(branch -> compare(branch, written, place));
        } else if (read.getType() != written.getType()) {
            compareLogicalTypes(read, written, place);
        } else {
            switch (read.getType()) {
                case ARRAY -> compare(read.getElementType(), written.getElementType(), place);
                case MAP -> compare(read.getValueType(), written.getValueType(), place);
                case RECORD -> compareFields(read, written);
                case ENUM -> compareSymbols(read, written, place);
                default -> compareLogicalTypes(read, written, place);
            }
        }
    }

    /** Avro takes the branch with the writer's name, and otherwise one to which the value can be promoted. Readers differ in which. */
    private static Stream<Schema> branchesFor(Schema union, Schema written) {
        Integer same = union.getIndexNamed(written.getFullName());
        if (same != null) {
            return Stream.of(union.getTypes().get(same));
        }
        return union.getTypes().stream().filter(branch -> switch (branch.getType()) {
            case LONG -> written.getType() == Schema.Type.INT;
            case STRING -> written.getType() == Schema.Type.BYTES;
            case BYTES -> written.getType() == Schema.Type.STRING;
            case RECORD, FIXED, ENUM -> branch.getType() == written.getType() && hasNameOf(branch, written);
            default -> false;
        });
    }

    private static boolean hasNameOf(Schema read, Schema written) {
        return read.getName().equals(written.getName()) || read.getAliases().contains(written.getFullName());
    }

    private void compareFields(Schema read, Schema written) {
        if (compared.add(List.of(read.getFullName(), written.getFullName()))) {
            for (Schema.Field field : read.getFields()) {
                Stream.concat(Stream.of(field.name()), field.aliases().stream())
                        .map(written::getField)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .ifPresent(former -> compare(
                                field.schema(), former.schema(), new AvroFields.Located(read, field).describe()));
            }
        }
    }

    private void compareSymbols(Schema read, Schema written, String place) {
        if (read.getEnumDefault() == null && compared.add(List.of(read.getFullName(), written.getFullName()))) {
            List<String> missing = written.getEnumSymbols().stream()
                    .filter(symbol -> !read.hasEnumSymbol(symbol))
                    .toList();
            if (!missing.isEmpty()) {
                causes.add(place + " has the enum " + read.getFullName() + ", which lacks the symbols " + missing
                        + ", and has no default");
            }
        }
    }

    /** A type that gains or loses its logical type keeps its numbers and bytes. */
    private void compareLogicalTypes(Schema read, Schema written, String place) {
        LogicalType now = read.getLogicalType();
        LogicalType before = written.getLogicalType();
        if (now == null || before == null) {
            return;
        }
        if (!nameOf(now).equals(nameOf(before))) {
            causes.add(place + " has the logical type " + nameOf(now) + ", and those records have " + nameOf(before)
                    + ", so their values would change");
        }
    }

    /** The precision is left out, because no value depends on it. */
    private static String nameOf(LogicalType type) {
        return type instanceof LogicalTypes.Decimal decimal
                ? "decimal with the scale " + decimal.getScale()
                : type.getName();
    }
}
