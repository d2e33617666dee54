package barnabas.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The two projects of docs/guides/testing.md. They consist of the page's code blocks, and of nothing else. */
public enum GuideProject {
    PLAIN,
    SPRING;

    public static final Path PAGE = Path.of("docs/guides/testing.md");

    /** The paragraph before a block ends with the path of its file. */
    private static final Pattern FILE = Pattern.compile("`([\\w./]+)`:\n\n```\\w+\n(.*?)```", Pattern.DOTALL);

    /** The content of each file, by its path. */
    public Map<String, String> files() throws IOException {
        String part = Files.readString(PAGE).split("\n## Spring Boot\n", 2)[this == PLAIN ? 0 : 1];
        Map<String, String> files = new LinkedHashMap<>();
        FILE.matcher(part).results().forEach(file -> files.put(file.group(1), file.group(2)));
        return files;
    }

    /** Writes the files into a folder, and returns this folder. */
    public Path writeInto(Path project) throws IOException {
        for (Map.Entry<String, String> file : files().entrySet()) {
            Path path = project.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        return project;
    }
}
