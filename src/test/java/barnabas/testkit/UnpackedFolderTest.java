package barnabas.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnpackedFolderTest {
    @TempDir
    private Path cache;

    private Path folder;
    private UnpackedFolder unpacked;
    private int readings;

    /** The content of each file is its name. */
    @BeforeEach
    void unpack() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : List.of("bin/barnabas", "lib/akka.jar", "lib/barnabas.jar")) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(name.getBytes(UTF_8));
            }
        }
        folder = cache.resolve("broker");
        unpacked = new UnpackedFolder(folder, () -> {
            readings++;
            return new ByteArrayInputStream(bytes.toByteArray());
        });
        unpacked.complete();
    }

    @Test
    void aCompleteFolderIsNotUnpackedAgain() throws IOException {
        unpacked.complete();

        assertThat(readings).isOne();
        assertThat(folder.resolve("bin/barnabas")).isExecutable();
    }

    @Test
    void onlyMissingAndShortenedFilesAreReplaced() throws IOException {
        Files.delete(folder.resolve("lib/akka.jar"));
        Files.writeString(folder.resolve("bin/barnabas"), "");
        Path intact = Files.setLastModifiedTime(folder.resolve("lib/barnabas.jar"), FileTime.fromMillis(0));
        Path archiveStamp = Files.createFile(folder.resolve("lib/barnabas.jsa.for"));

        unpacked.complete();

        assertThat(folder.resolve("lib/akka.jar")).hasContent("lib/akka.jar");
        assertThat(folder.resolve("bin/barnabas")).hasContent("bin/barnabas").isExecutable();
        assertThat(Files.getLastModifiedTime(intact).toMillis()).isZero();
        assertThat(archiveStamp).doesNotExist();
        assertThat(cache.toFile().list()).containsExactly("broker");
    }

    @Test
    void aDamagedListIsWrittenAgain() throws IOException {
        Files.writeString(folder.resolve("unpacked-files"), "?");

        unpacked.complete();
        unpacked.complete();

        assertThat(readings).isEqualTo(2);
    }
}
