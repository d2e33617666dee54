package barnabas.format;

import barnabas.schema.Analysis;
import barnabas.schema.Schema;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/** A linked Protobuf file, from its text or from its descriptor (rule R14). */
final class ProtobufSchema implements ParsedSchema {
    private final Analysis.Resolved resolved;
    private final ProtobufFiles.Linked linked;
    private final int declarations;

    ProtobufSchema(Analysis.Resolved resolved) {
        ProtobufFiles files = new ProtobufFiles(resolved.dependencies());
        this.resolved = resolved;
        this.linked = files.link(ProtobufFiles.UNNAMED, resolved.schema());
        this.declarations = files.declarations();
    }

    @Override
    public List<String> validate() {
        linked.optionFault().ifPresent(fault -> {
            throw ProtobufFiles.invalid(fault);
        });
        ProtobufValidity.require(linked.file());
        return List.of();
    }

    @Override
    public String canonicalText() {
        return ProtobufPrinter.print(linked.file());
    }

    @Override
    public String normalText() {
        return ProtobufPrinter.printNormalForm(linked.file());
    }

    @Override
    public ProtobufSchema inNormalForm() {
        return new ProtobufSchema(
                new Analysis.Resolved(resolved.schema().withText(normalText()), resolved.dependencies()));
    }

    /** A text is kept as it has come, with its comments. */
    @Override
    public Schema toStore(Schema sent, Analysis.Form form) {
        String source = resolved.schema().text();
        return sent.withForms(
                Schema.isDescriptor(source) ? canonicalText() : source,
                Base64.getEncoder().encodeToString(linked.file().toProto().toByteArray()));
    }

    @Override
    public long weight() {
        return declarations;
    }

    @Override
    public Stream<String> whyCannotRead(ParsedSchema writer) {
        return ProtobufComparison.causes(linked.file(), ((ProtobufSchema) writer).linked.file()).stream();
    }

    @Override
    public RecordCodec codec() {
        return new ProtobufCodec(linked.file());
    }
}
