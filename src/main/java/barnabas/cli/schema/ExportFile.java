package barnabas.cli.schema;

import barnabas.cli.common.CommandFailure;
import barnabas.format.JsonText;
import barnabas.input.SavedText;
import barnabas.input.UserFiles;
import barnabas.log.file.DurableFiles;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** Writes and reads the file of {@code schema export}. */
final class ExportFile {
    private static final int BYTES_MAX = 512 << 20;

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private ExportFile() {}

    /** An earlier export stays until the new one is complete and flushed. */
    static void write(Path file, RegistryContent content) {
        try {
            DurableFiles.replace(file.toAbsolutePath(), ByteBuffer.wrap(MAPPER.writeValueAsBytes(content)));
        } catch (IOException unwritable) {
            String cause = unwritable instanceof FileSystemException known
                    ? UserFiles.describe(known)
                    : unwritable.getMessage();
            throw CommandFailure.failed("Cannot write '" + file + "': " + cause + ".", unwritable);
        }
    }

    static RegistryContent read(Path file) {
        try {
            SavedText saved = SavedText.of(UserFiles.bytes(file, BYTES_MAX));
            if (saved.fault() != null) {
                throw CommandFailure.failed("Cannot read '" + file + "': " + saved.fault() + ".");
            }
            RegistryContent content = MAPPER.readValue(saved.text(), RegistryContent.class);
            if (content == null || content.format() != RegistryContent.FORMAT || !isComplete(content)) {
                throw CommandFailure.failed(
                        "'" + file + "' is not a file of `barnabas schema export`, or is one of a newer version.");
            }
            return content;
        } catch (JsonProcessingException damaged) {
            throw CommandFailure.failed(
                    "'" + file + "' is not a whole file of `barnabas schema export`: " + JsonText.describe(damaged),
                    damaged);
        } catch (IOException unreadable) {
            throw CommandFailure.failed("Cannot read the export: " + unreadable.getMessage() + ".", unreadable);
        }
    }

    /** Jackson leaves null where a file lacks a part. */
    private static boolean isComplete(RegistryContent content) {
        return content.config() != null
                && content.subjects() != null
                && content.subjects().stream()
                        .allMatch(subject -> subject != null
                                && subject.name() != null
                                && subject.versions() != null
                                && subject.versions().stream()
                                        .allMatch(version -> version != null
                                                && version.content() != null
                                                && version.id() > 0
                                                && version.version() > 0));
    }
}
