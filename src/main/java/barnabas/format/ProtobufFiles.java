package barnabas.format;

import barnabas.schema.Analysis;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaRefusal;
import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.WrappersProto;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Links the files of one Protobuf schema. An import names a reference or a built-in file, and nothing is fetched (rule R15). */
final class ProtobufFiles {
    static final String ANY = "google.protobuf.Any";

    static final String NO_EDITIONS = "this registry knows proto2 and proto3, but no editions";
    static final String NO_GROUPS = "this registry does not know groups, so use a nested message";

    /** A text has no name of its own, and Confluent's clients know this one. */
    static final String UNNAMED = "default";

    /**
     * Custom options extend the messages of the library's own descriptors, so no other copy of these files will do. Other jars
     * also have older texts of them.
     */
    private static final Map<String, FileDescriptor> COMPILED = Stream.of(
                    AnyProto.getDescriptor(),
                    ApiProto.getDescriptor(),
                    DescriptorProtos.getDescriptor(),
                    DurationProto.getDescriptor(),
                    EmptyProto.getDescriptor(),
                    FieldMaskProto.getDescriptor(),
                    SourceContextProto.getDescriptor(),
                    StructProto.getDescriptor(),
                    TimestampProto.getDescriptor(),
                    TypeProto.getDescriptor(),
                    WrappersProto.getDescriptor())
            .collect(Collectors.toMap(FileDescriptor::getName, file -> file));

    /** The other built-in files. */
    private static final Pattern RESOURCES = Pattern.compile("(google/type|confluent|confluent/type)/\\w+\\.proto");

    private static final String META = "confluent/meta.proto";
    private static final Pattern META_OPTION = Pattern.compile("\\(\\.?confluent\\.\\w{1,10}_meta\\)");

    private final Map<String, FileDescriptor> linked = new HashMap<>(COMPILED);
    private final ProtobufLimits limits = new ProtobufLimits();

    /** @param optionFault what is wrong with an option that was left out */
    record Linked(FileDescriptor file, Optional<String> optionFault) {}

    /** @param dependencies each after those that it imports */
    ProtobufFiles(List<Analysis.Dependency> dependencies) {
        for (Analysis.Dependency dependency : dependencies) {
            if (!COMPILED.containsKey(dependency.name())) {
                linked.put(
                        dependency.name(),
                        link(dependency.name(), dependency.schema()).file());
            }
        }
    }

    /** A client's descriptor counts as its print, so that it cannot mean anything else than the text with the same id. */
    Linked link(String name, Schema schema) {
        if (schema.descriptor() != null) {
            return new Linked(build(name, decode(schema.descriptor()), limits), Optional.empty());
        }
        String sent = schema.text();
        return link(
                name,
                Schema.isDescriptor(sent)
                        ? ProtobufPrinter.print(build(name, decode(sent), new ProtobufLimits()))
                        : sent);
    }

    private Linked link(String name, String text) {
        FileDescriptor first = build(name, withMetaIfUsed(name, text, ProtobufText.parse(text)), limits);
        ProtobufOptions options = new ProtobufOptions(first);
        return new Linked(build(new ProtobufLinker(options).complete(first)), options.firstFault());
    }

    /** Kafka Connect's converter uses Confluent's options without their import, which Confluent's registry accepts. */
    private static FileDescriptorProto withMetaIfUsed(String name, String text, FileDescriptorProto file) {
        boolean lacksImport = !name.equals(META)
                && !file.getDependencyList().contains(META)
                && META_OPTION.matcher(text).find();
        return lacksImport ? file.toBuilder().addDependency(META).build() : file;
    }

    private static FileDescriptorProto decode(String base64) {
        try {
            return FileDescriptorProto.parseFrom(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException | InvalidProtocolBufferException invalid) {
            throw invalid("it is neither the text of a file nor a FileDescriptorProto in Base64");
        }
    }

    private FileDescriptor build(String name, FileDescriptorProto file, ProtobufLimits counted) {
        counted.add(file);
        if (!List.of("", "proto2", "proto3").contains(file.getSyntax())) {
            throw invalid(NO_EDITIONS);
        }
        return build(file.toBuilder().setName(name).build());
    }

    private FileDescriptor build(FileDescriptorProto file) {
        FileDescriptor[] imports =
                file.getDependencyList().stream().map(this::imported).toArray(FileDescriptor[]::new);
        try {
            return FileDescriptor.buildFrom(file, imports);
        } catch (DescriptorValidationException | RuntimeException invalid) {
            // The library trusts a descriptor, and reports some of its faults with any exception.
            throw invalid(String.valueOf(invalid.getMessage()));
        }
    }

    private FileDescriptor imported(String name) {
        FileDescriptor file = linked.get(name);
        if (file == null) {
            file = link(name, builtIn(name)).file();
            linked.put(name, file);
        }
        return file;
    }

    private static String builtIn(String name) {
        try (InputStream text =
                RESOURCES.matcher(name).matches() ? ProtobufFiles.class.getResourceAsStream("/" + name) : null) {
            if (text == null) {
                throw invalid("it imports '" + name + "', which is not built in, and no reference has that name");
            }
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Of all files that were linked. */
    int declarations() {
        return limits.declarations();
    }

    static SchemaRefusal invalid(String fault) {
        return SchemaError.INVALID_SCHEMA.because(
                "The Protobuf schema is invalid: " + fault + (fault.endsWith(".") ? "" : "."));
    }

    /** A file, and all that it imports, also indirectly. */
    static Set<FileDescriptor> withImports(FileDescriptor file) {
        Set<FileDescriptor> files = new LinkedHashSet<>();
        addWithImports(file, files);
        return files;
    }

    private static void addWithImports(FileDescriptor file, Set<FileDescriptor> files) {
        if (files.add(file)) {
            file.getDependencies().forEach(imported -> addWithImports(imported, files));
        }
    }

    static boolean isEntryOfMap(Descriptor message) {
        return message.toProto().getOptions().getMapEntry();
    }

    /** The messages of a file, also the nested ones. */
    static List<Descriptor> messagesOf(FileDescriptor file) {
        List<Descriptor> messages = new ArrayList<>(file.getMessageTypes());
        for (int index = 0; index < messages.size(); index++) {
            messages.addAll(messages.get(index).getNestedTypes());
        }
        return messages;
    }

    /** The message that an Any names with this URL; null if none of these types has that name. */
    static @Nullable Descriptor heldByAny(String url, TypeRegistry types) {
        return types.find(url.substring(url.lastIndexOf('/') + 1));
    }

    /** Those that the file and its messages declare. */
    static List<FieldDescriptor> extensionsOf(FileDescriptor file) {
        return Stream.concat(
                        file.getExtensions().stream(),
                        messagesOf(file).stream().flatMap(message -> message.getExtensions().stream()))
                .toList();
    }
}
