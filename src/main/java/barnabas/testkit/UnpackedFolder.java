package barnabas.testkit;

import barnabas.testkit.process.Folders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * A folder in the user's cache with the files of the broker's zip. Programs that clean caches can delete some of them, so
 * the folder has a list of its files and their sizes. Several JVMs may complete the same folder at the same time.
 */
record UnpackedFolder(Path folder, Supplier<InputStream> zip) {
    private static final String LIST = "unpacked-files";

    /** Java refuses an archive of classes whose jars were replaced. Without this file, a new archive is created. */
    private static final String ARCHIVE_STAMP = "lib/barnabas.jsa.for";

    /** A line of the list. */
    private record Entry(long size, String name) {
        boolean isIntactIn(Path folder) {
            Path file = folder.resolve(name);
            return Files.isRegularFile(file) && file.toFile().length() == size;
        }
    }

    /** Unpacks the files that are missing or have another size. The others stay, because brokers may be using them. */
    void complete() throws IOException {
        if (isComplete()) {
            return;
        }
        Path cache = Files.createDirectories(Objects.requireNonNull(folder.getParent()));
        Path partial = Files.createTempDirectory(cache, "partial-");
        try {
            List<Entry> entries = unpackInto(partial);
            if (!tryToRename(partial)) {
                repairFrom(partial, entries);
            }
        } finally {
            Folders.delete(partial);
        }
    }

    private boolean isComplete() {
        try {
            List<Entry> entries = Files.readAllLines(folder.resolve(LIST)).stream()
                    .map(line -> line.split(" ", 2))
                    .map(fields -> new Entry(Long.parseLong(fields[0]), fields[fields.length - 1]))
                    .toList();
            return !entries.isEmpty() && entries.stream().allMatch(entry -> entry.isIntactIn(folder));
        } catch (IOException | NumberFormatException missingOrDamaged) {
            return false;
        }
    }

    private List<Entry> unpackInto(Path partial) throws IOException {
        List<Entry> entries = new ArrayList<>();
        try (ZipInputStream content = new ZipInputStream(zip.get())) {
            for (ZipEntry entry = content.getNextEntry(); entry != null; entry = content.getNextEntry()) {
                Path file = withParents(partial.resolve(entry.getName()));
                entries.add(new Entry(Files.copy(content, file), entry.getName()));
                file.toFile().setExecutable(entry.getName().startsWith("bin/"));
            }
        }
        Files.write(
                partial.resolve(LIST),
                entries.stream().map(entry -> entry.size() + " " + entry.name()).toList());
        return entries;
    }

    /** Returns false if the folder exists already. */
    private boolean tryToRename(Path partial) throws IOException {
        try {
            Files.move(partial, folder, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (IOException failure) {
            if (!Files.isDirectory(folder)) {
                throw failure;
            }
            return false;
        }
    }

    private void repairFrom(Path partial, List<Entry> entries) throws IOException {
        for (Entry entry : entries) {
            if (!entry.isIntactIn(folder)) {
                replace(partial, entry.name());
                Files.deleteIfExists(folder.resolve(ARCHIVE_STAMP));
            }
        }
        replace(partial, LIST);
    }

    private void replace(Path partial, String name) throws IOException {
        Files.move(partial.resolve(name), withParents(folder.resolve(name)), StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path withParents(Path file) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return file;
    }
}
