package barnabas.format;

import barnabas.schema.Analysis;
import barnabas.schema.Schema;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaRefusal;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Links the files of one Protobuf schema. An import names a reference or a built-in file, and nothing is fetched (rule R15). */
final class ProtobufFiles {
    static final String NO_EDITIONS = "this registry knows proto2 and proto3, but no editions";
    static final String NO_GROUPS = "this registry does not know groups, so use a nested message";

    /** A text has no name of its own, and Confluent's clients know this one. */
    static final String UNNAMED = "default";

    /** These are resources: in the jar of {@code protobuf-java}, or in this one. */
    private static final Pattern BUILT_IN =
            Pattern.compile("(google/protobuf|google/type|confluent|confluent/type)/\\w+\\.proto");

    /** No text of a schema has only these characters. */
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]++={0,2}");

    /** Custom options extend the messages of the library's own descriptor, so no other copy of it will do. */
    private final Map<String, FileDescriptor> linked =
            new HashMap<>(Map.of(DescriptorProtos.getDescriptor().getName(), DescriptorProtos.getDescriptor()));

    private final ProtobufLimits limits = new ProtobufLimits();

    /** @param optionFault what is wrong with an option that was left out */
    record Linked(FileDescriptor file, Optional<String> optionFault) {}

    /** @param dependencies each after those that it imports */
    ProtobufFiles(List<Analysis.Dependency> dependencies) {
        for (Analysis.Dependency dependency : dependencies) {
            if (!dependency.name().equals(DescriptorProtos.getDescriptor().getName())) {
                linked.put(
                        dependency.name(),
                        link(dependency.name(), dependency.schema()).file());
            }
        }
    }

    /** Rule R14: whether a client has sent a descriptor in place of a text. */
    static boolean isDescriptor(String sent) {
        return BASE64.matcher(sent).matches();
    }

    Linked link(String name, Schema schema) {
        return link(name, Objects.requireNonNullElse(schema.descriptor(), schema.text()));
    }

    private Linked link(String name, String source) {
        if (isDescriptor(source)) {
            return new Linked(build(withinLimits(name, decode(source))), Optional.empty());
        }
        FileDescriptor first = build(withinLimits(name, ProtobufText.parse(source)));
        ProtobufOptions options = new ProtobufOptions(first);
        return new Linked(build(new ProtobufLinker(options).complete(first)), options.firstFault());
    }

    private static FileDescriptorProto decode(String base64) {
        try {
            return FileDescriptorProto.parseFrom(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException | InvalidProtocolBufferException invalid) {
            throw invalid("it is neither the text of a file nor a FileDescriptorProto in Base64");
        }
    }

    private FileDescriptorProto withinLimits(String name, FileDescriptorProto file) {
        limits.add(file);
        if (!List.of("", "proto2", "proto3").contains(file.getSyntax())) {
            throw invalid(NO_EDITIONS);
        }
        return file.toBuilder().setName(name).build();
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
                BUILT_IN.matcher(name).matches() ? ProtobufFiles.class.getResourceAsStream("/" + name) : null) {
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

    /** The messages of a file, also the nested ones. */
    static List<Descriptor> messagesOf(FileDescriptor file) {
        List<Descriptor> messages = new ArrayList<>(file.getMessageTypes());
        for (int index = 0; index < messages.size(); index++) {
            messages.addAll(messages.get(index).getNestedTypes());
        }
        return messages;
    }
}
