package barnabas.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jimfs cannot flush a folder, so these tests create the chosen folders themselves. LaptopIT has a real disk. */
class PersistenceIdFoldersTest {
    private final FileSystem ignoringCase = Jimfs.newFileSystem(Configuration.osX());
    private final Path parent = ignoringCase.getPath("/work");
    private final PersistenceIdFolders folders = new PersistenceIdFolders(parent);

    @AfterEach
    void close() throws IOException {
        ignoringCase.close();
    }

    private String create(String persistenceId) throws IOException {
        return name(Files.createDirectory(folders.choose(persistenceId)));
    }

    private static String name(Path folder) {
        return folder.getFileName().toString();
    }

    @Test
    void idsThatDifferOnlyInCaseKeepTheirOwnFoldersThroughARestart() throws IOException {
        List<String> ids = List.of("Ada", "ada", "ADA");
        List<String> created = List.of(create("Ada"), create("ada"), create("ADA"));

        assertThat(created.get(0)).isEqualTo("Ada");
        assertThat(created.get(1)).matches("ada\\.[0-9a-f]{64}");
        PersistenceIdFolders restarted = new PersistenceIdFolders(parent);
        assertThat(ids).map(id -> name(restarted.forReading(id))).isEqualTo(created);
        assertThat(ids).map(id -> name(restarted.choose(id))).isEqualTo(created);
    }

    @Test
    void anIdWithoutAFolderNeverReadsThatOfAnother() throws IOException {
        Path before = folders.forReading("Ada");
        create("ada");

        assertThat(before).doesNotExist();
        assertThat(folders.forReading("Ada")).doesNotExist();
    }

    @Test
    void theIdLockWithACapitalGetsAFolderBesideTheFileLock() throws IOException {
        Files.createFile(parent.resolve("lock"));

        assertThat(create("Lock")).startsWith("Lock.");
        assertThat(create("lock")).isEqualTo("%6cock");
    }

    @Test
    void aHashedFolderIsFoundAfterACopyToAFileSystemThatMindsCase(@TempDir Path linux) throws IOException {
        Files.createDirectory(linux.resolve(create("ada")));
        Path copy = Files.createDirectory(linux.resolve(create("Ada")));

        assertThat(new PersistenceIdFolders(linux).forWriting("Ada")).isEqualTo(copy);
    }

    @Test
    void whereCaseMattersAllIdsKeepTheirPlainNames(@TempDir Path linux) throws IOException {
        PersistenceIdFolders mindingCase = new PersistenceIdFolders(linux);
        List<String> ids = List.of("ada", "ADA", "Ada", "42");

        assertThat(ids).map(id -> name(mindingCase.forWriting(id))).isEqualTo(ids);
        assertThat(ids).map(id -> name(mindingCase.forReading(id))).isEqualTo(ids);
    }
}
