package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Builds and runs projects outside of this repository. Barnabas is installed from a clone, as their authors do it, into
 * a Maven repository in a temporary folder.
 */
public final class OtherProjects {
    private static final Path REPOSITORY = Path.of(
            System.getProperty("barnabas.maven-repository", System.getProperty("user.home") + "/.m2/repository"));

    private final Path folder;
    private final Path caches;
    private final String version;

    /**
     * Takes minutes.
     *
     * @param caches where the test kit unpacks its broker
     */
    public OtherProjects(Path folder, Path caches) throws Exception {
        this.folder = folder;
        this.caches = caches;
        // Hard links share the downloaded artifacts, and leave the user's repository as it is.
        run("cp", "--archive", "--link", REPOSITORY.toString(), repository().toString());
        run("rm", "--recursive", "--force", repository().resolve("barnabas").toString());
        Path clone = folder.resolve("clone");
        run("git", "clone", "--quiet", Path.of("").toAbsolutePath().toUri().toString(), clone.toString());
        run(mavenCommand(clone, "install", "-Dmaven.test.skip", "-Dclass-archive.skip"));
        try (Stream<Path> versions = Files.list(repository().resolve("barnabas/barnabas-client"))) {
            version = versions.filter(Files::isDirectory)
                    .map(each -> each.getFileName().toString())
                    .findFirst()
                    .orElseThrow();
        }
    }

    private Path repository() {
        return folder.resolve("repository");
    }

    /** Copies a project from a folder below {@code src/test}, and returns the copy. */
    public Path copy(String project) throws Exception {
        Path copy = Files.createTempDirectory(folder, "project");
        run("cp", "--recursive", "src/test/" + project + "/.", copy.toString());
        return copy;
    }

    /** Runs Maven with the installed version in the property {@code barnabas.version}, and returns its output. */
    public String maven(Path project, String... arguments) throws Exception {
        List<String> command = mavenCommand(project, arguments);
        command.add("-Dbarnabas.version=" + version);
        return run(command);
    }

    /** Runs Gradle without a daemon, which would outlive the test. */
    public void gradle(Path project, String task) throws Exception {
        run("gradle", "--no-daemon", "--project-dir", project.toString(), "-Dmaven.repo.local=" + repository(), task);
    }

    /** A file of Barnabas in the Maven repository. Its name has this ending after the version. */
    public Path installed(String artifact, String ending) {
        return repository().resolve(Path.of("barnabas", artifact, version, artifact + "-" + version + ending));
    }

    private List<String> mavenCommand(Path project, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "mvn",
                "--batch-mode",
                "--no-transfer-progress",
                "--file",
                project.resolve("pom.xml").toString(),
                "-Dmaven.repo.local=" + repository()));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Runs an application, and returns its output. */
    public String java(String classPath, String main, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("java", "-Xmx512m", "-cp", classPath, main));
        command.addAll(List.of(arguments));
        return run(command);
    }

    private void run(String... command) throws Exception {
        run(List.of(command));
    }

    private String run(List<String> command) throws Exception {
        Path output = Files.createTempFile(folder, "output", ".txt");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("XDG_CACHE_HOME", caches.toString());
        Process process = builder.start();
        boolean ended;
        try {
            ended = process.waitFor(10, TimeUnit.MINUTES);
        } finally {
            process.destroyForcibly();
        }
        String said = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
        assertThat(ended).as("%s ends: %s", command, said).isTrue();
        assertThat(process.exitValue()).as("%s: %s", command, said).isZero();
        return said;
    }
}
