package barnabas.format;

import java.util.List;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.SchemaCompatibility.Incompatibility;

/** Says in words, and with the names of the fields, why a reader's schema cannot read the records of a writer. */
final class AvroIncompatibilities {
    /** Each look into a union is another comparison. */
    private static final int UNIONS_OPENED_MAX = 4;

    private final Schema reader;
    private int unionsOpened;

    AvroIncompatibilities(Schema reader) {
        this.reader = reader;
    }

    /** Avro's library gives the verdict. The texts are made only when the stream is read. */
    Stream<String> with(Schema writer) {
        return between(reader, writer);
    }

    private Stream<String> between(Schema readerPart, Schema writerPart) {
        return SchemaCompatibility.checkReaderWriterCompatibility(readerPart, writerPart)
                .getResult()
                .getIncompatibilities()
                .stream()
                .flatMap(this::explain);
    }

    private Stream<String> explain(Incompatibility fault) {
        Schema read = fault.getReaderFragment();
        Schema written = fault.getWriterFragment();
        return switch (fault.getType()) {
            case READER_FIELD_MISSING_DEFAULT_VALUE ->
                Stream.of("the field '" + fault.getMessage() + "' of " + read.getFullName()
                        + " is not in those records, and has no default");
            case FIXED_SIZE_MISMATCH ->
                Stream.of(placeOf(read) + " has " + read.getFixedSize() + " bytes, and those records have "
                        + written.getFixedSize());
            case NAME_MISMATCH, TYPE_MISMATCH, MISSING_ENUM_SYMBOLS -> Stream.of(mismatch(read, written));
            case MISSING_UNION_BRANCH -> explainUnion(fault);
        };
    }

    /** Avro only says that no branch fits. If the reader has a branch with the writer's name, the cause is within it. */
    private Stream<String> explainUnion(Incompatibility fault) {
        Schema read = fault.getReaderFragment();
        Schema written = fault.getWriterFragment();
        String location = fault.getLocation();
        Schema branch = written.isUnion()
                ? written.getTypes().get(Integer.parseInt(location.substring(location.lastIndexOf('/') + 1)))
                : written;
        Integer sameName = read.getIndexNamed(branch.getFullName());
        List<String> within = sameName == null || unionsOpened++ >= UNIONS_OPENED_MAX
                ? List.of()
                : between(read.getTypes().get(sameName), branch).limit(1).toList();
        return within.isEmpty() ? Stream.of(mismatch(read, branch)) : within.stream();
    }

    private String mismatch(Schema read, Schema written) {
        return placeOf(read) + " has the type " + nameOf(read) + ", and those records have " + nameOf(written);
    }

    private static String nameOf(Schema type) {
        return type.isUnion()
                ? type.getTypes().stream().map(Schema::getFullName).toList().toString()
                : type.getFullName();
    }

    /** The first field that has this very type. */
    @SuppressWarnings("ReferenceEquality") // Each field has its own instance of a primitive type.
    private String placeOf(Schema type) {
        return AvroFields.of(reader, List.of()).stream()
                .filter(located -> type != reader
                        && AvroFields.typesIn(located.field().schema()).anyMatch(each -> each == type))
                .findFirst()
                .map(AvroFields.Located::describe)
                .orElse("the schema");
    }
}
