package barnabas.released;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.upgrade.Version;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The recorded lists: one folder for each release, one file for each kind of name, one name a line. */
final class Released {
    static final Path FOLDER = Path.of("src/test/resources/released");

    private static final int SHOWN_MAX = 20;

    private static final String ADVICE =
            "Released names must keep working: restore each, or support it beside its successor.";

    /** With {@code -Dreleased.record=NAME}, the names of today are also written into a new folder. */
    private static final @Nullable String NEW = System.getProperty("released.record");

    private Released() {}

    /** The folders of all releases. */
    static List<Path> folders() {
        try (Stream<Path> folders = Files.list(FOLDER)) {
            return folders.filter(Files::isDirectory).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The lists with this name. Releases that were recorded earlier may not have one. */
    static List<Path> recorded(String list) {
        return folders().stream()
                .map(folder -> folder.resolve(list))
                .filter(Files::exists)
                .toList();
    }

    /** Whether this is the folder of the release that is being recorded. */
    static boolean isBeingRecorded(Path folder) {
        return folder.getFileName().toString().equals(NEW);
    }

    /** Whether this file or folder belongs to the newest release. Slow tests of the others are left to the stage cluster. */
    static boolean isOfNewest(Path recorded) {
        Path release = recorded.getParent();
        return release.endsWith(Version.NEWEST_RELEASE) || isBeingRecorded(release);
    }

    /**
     * The names of the last release, for a list that is written by hand. It is the longest list, because names stay.
     */
    static List<String> newest(String list) {
        return recorded(list).stream()
                .map(Released::read)
                .max(Comparator.comparingInt(List::size))
                .orElseThrow();
    }

    /** Fails for every released name that is not in {@code today}. */
    static void requireAll(String list, Collection<String> today) {
        requireAll(list, today, ADVICE);
    }

    /** @param advice what to do when a name is not in {@code today}, in whole sentences */
    static void requireAll(String list, Collection<String> today, String advice) {
        Set<String> names = new TreeSet<>(today);
        requireEach(list, today, name -> names.contains(name) ? null : "it no longer exists", advice);
    }

    /**
     * Fails for every released name that does not work any more.
     *
     * @param today what is written when a release is recorded
     * @param fault what is wrong with a name, null when it works
     */
    static void requireEach(String list, Collection<String> today, Function<String, @Nullable String> fault) {
        requireEach(list, today, fault, ADVICE);
    }

    /** @param advice what to do when a name does not work any more, in whole sentences */
    static void requireEach(
            String list, Collection<String> today, Function<String, @Nullable String> fault, String advice) {
        if (NEW != null) {
            write(Files.exists(FOLDER.resolve(NEW)) ? FOLDER.resolve(NEW) : create(NEW), list, today);
        }
        List<String> faults = new ArrayList<>();
        int names = 0;
        for (Path recorded : recorded(list)) {
            for (String name : read(recorded)) {
                names++;
                String wrong = fault.apply(name);
                if (wrong != null) {
                    faults.add("`" + name + "` was released with "
                            + recorded.getParent().getFileName() + ", but " + wrong);
                }
            }
        }
        assertThat(names).as("names in the lists %s", list).isPositive();
        if (!faults.isEmpty()) {
            throw new AssertionError(faults.stream().limit(SHOWN_MAX).collect(Collectors.joining("\n"))
                    + (faults.size() > SHOWN_MAX ? "\nAnd " + (faults.size() - SHOWN_MAX) + " more." : "")
                    + "\n" + advice + " See " + FOLDER + "/README.md.");
        }
    }

    private static Path create(String release) {
        try {
            return Files.createDirectories(FOLDER.resolve(release));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(Path folder, String list, Collection<String> names) {
        try {
            Files.write(folder.resolve(list), names);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> read(Path list) {
        try {
            return Files.readAllLines(list);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
