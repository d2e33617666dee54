package barnabas.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Looks into the archive and the Debian package of this build, with the system's own tools. */
class PackagesIT {
    /** A line of {@code tar -tv}: permissions, owner, size, time, name and perhaps the target of a link. */
    private static final Pattern LISTED = Pattern.compile("(\\S+) (\\S+) +\\d+ (\\S+ \\S+) (\\S+)(?: -> (\\S+))?");

    private record Entry(String permissions, String owner, String time, String link) {}

    @Test
    void theArchiveHasTheDistributionWithoutAClassArchive() throws Exception {
        String top = "barnabas-" + Packages.VERSION + "/";
        Map<String, Entry> files = list("tar", "--utc", "-tvzf", Packages.ARCHIVE.toString());

        assertThat(files).allSatisfy((name, entry) -> {
            assertThat(name).startsWith(top).doesNotContain(".jsa");
            assertThat(entry.owner()).isEqualTo("root/root");
        });
        assertThat(files).containsKeys(top + "LICENSE", top + "NOTICE", top + "sbom.cdx.json", top + "conf/node.conf");
        assertThat(files).containsKeys(top + "bin/archive-classes", top + "lib/classlist");
        assertThat(files.get(top + "bin/barnabas").permissions()).isEqualTo("-rwxr-xr-x");
        assertThat(files.get(top + "lib/barnabas.jar").permissions()).isEqualTo("-rw-r--r--");
        assertThat(jars(files.keySet())).containsExactlyInAnyOrderElementsOf(jarsOfTheDistribution());
    }

    /** Otherwise, two builds of one commit would differ. */
    @Test
    void allFilesHaveTheTimeOfTheRelease() throws Exception {
        assertThat(list("tar", "--utc", "-tvzf", Packages.ARCHIVE.toString()).values())
                .extracting(Entry::time)
                .containsOnly(Packages.inPom("<project.build.outputTimestamp>([^<]+):\\d\\dZ<")
                        .replace('T', ' '));
    }

    @Test
    void theChecksumsMatch() throws Exception {
        for (Path file : List.of(Packages.ARCHIVE, Packages.DEBIAN)) {
            run(
                    "sh",
                    "-c",
                    "cd \"$0\" && sha256sum --check \"$1\"",
                    Packages.TARGET.toString(),
                    file.getFileName() + ".sha256");
        }
    }

    /** If this fails after a change of the dependencies, run {@code deploy/package/update-sbom}. */
    @Test
    void theBillOfMaterialsListsTheJarsWithTheirChecksums() throws Exception {
        JsonNode sbom = new ObjectMapper()
                .readTree(run(
                        "tar",
                        "-xzOf",
                        Packages.ARCHIVE.toString(),
                        "barnabas-" + Packages.VERSION + "/sbom.cdx.json"));
        Map<String, String> listed = new TreeMap<>();
        for (JsonNode component : sbom.get("components")) {
            listed.put(
                    component.get("name").asText() + "-"
                            + component.get("version").asText() + ".jar",
                    component.get("hashes").get(0).get("content").asText());
        }
        Map<String, String> jars = new TreeMap<>();
        for (String jar : jarsOfTheDistribution()) {
            if (!jar.equals("barnabas.jar")) {
                jars.put(jar, sha256(BrokerProcess.DISTRIBUTION.resolve("lib").resolve(jar)));
            }
        }
        assertThat(listed).isEqualTo(jars);
        assertThat(sbom.at("/metadata/component/version").asText()).isEqualTo(Packages.VERSION);
    }

    /** If this fails after a change of the dependencies, add the new jar's licence to the file. */
    @Test
    void theNoticeNamesTheLicenceOfEachJar() throws IOException {
        List<Pattern> named = new ArrayList<>();
        Matcher files = Pattern.compile("(?m)^(?:Files:)? lib/(\\S+)$")
                .matcher(Files.readString(Path.of("deploy/package/copyright")));
        while (files.find()) {
            named.add(Pattern.compile(files.group(1).replace(".", "\\.").replace("*", ".*")));
        }
        List<String> jars = jarsOfTheDistribution();
        jars.remove("barnabas.jar");
        assertThat(jars)
                .allSatisfy(jar -> assertThat(named)
                        .as(jar)
                        .filteredOn(pattern -> pattern.matcher(jar).matches())
                        .hasSize(1));
        assertThat(named)
                .allSatisfy(pattern ->
                        assertThat(jars).anyMatch(jar -> pattern.matcher(jar).matches()));
    }

    @Test
    void theDebianPackagePutsFilesWhereDebianExpectsThem() throws Exception {
        Assumptions.assumeTrue(Files.isExecutable(Path.of("/usr/bin/dpkg-deb")), "no dpkg here");
        Map<String, Entry> files = list("dpkg-deb", "--contents", Packages.DEBIAN.toString());

        assertThat(files.values()).extracting(Entry::owner).containsOnly("root/root");
        assertThat(files.get("./usr/bin/barnabas").link()).isEqualTo("../share/barnabas/bin/barnabas");
        assertThat(files.get("./usr/share/barnabas/conf").link()).isEqualTo("/etc/barnabas");
        assertThat(files.get("./usr/share/barnabas/bin/barnabas").permissions()).isEqualTo("-rwxr-xr-x");
        assertThat(files.get("./etc/barnabas/environment").permissions()).isEqualTo("-rw-------");
        assertThat(files)
                .containsKeys(
                        "./usr/lib/systemd/system/barnabas.service",
                        "./usr/share/man/man1/barnabas.1.gz",
                        "./usr/share/bash-completion/completions/barnabas",
                        "./usr/share/zsh/vendor-completions/_barnabas",
                        "./usr/share/doc/barnabas/copyright");
        assertThat(jars(files.keySet())).containsExactlyInAnyOrderElementsOf(jarsOfTheDistribution());
        assertThat(run("dpkg-deb", "--info", Packages.DEBIAN.toString(), "conffiles")
                        .lines())
                .containsExactlyInAnyOrder(
                        "/etc/barnabas/environment", "/etc/barnabas/logback.xml", "/etc/barnabas/node.conf");
        assertThat(run("dpkg-deb", "--field", Packages.DEBIAN.toString(), "Version")
                        .strip())
                .isEqualTo(Packages.VERSION.toLowerCase(Locale.ROOT).replace('-', '~'));
    }

    private static List<String> jarsOfTheDistribution() throws IOException {
        try (var files = Files.list(BrokerProcess.DISTRIBUTION.resolve("lib"))) {
            return new ArrayList<>(files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".jar"))
                    .toList());
        }
    }

    private static List<String> jars(Set<String> files) {
        return files.stream()
                .filter(name -> name.endsWith(".jar"))
                .map(name -> name.substring(name.lastIndexOf('/') + 1))
                .toList();
    }

    private static String sha256(Path file) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
    }

    /** Runs a command that lists an archive. */
    private static Map<String, Entry> list(String... command) throws Exception {
        Map<String, Entry> entries = new LinkedHashMap<>();
        for (String line : run(command).lines().toList()) {
            Matcher found = LISTED.matcher(line);
            assertThat(found.matches()).as(line).isTrue();
            entries.put(found.group(4), new Entry(found.group(1), found.group(2), found.group(3), found.group(5)));
        }
        return entries;
    }

    private static String run(String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");
        Process process = builder.start();
        process.getOutputStream().close();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(out).isZero();
        return out;
    }
}
