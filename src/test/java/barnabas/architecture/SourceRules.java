package barnabas.architecture;

import static java.util.stream.Collectors.groupingBy;

import barnabas.architecture.SourceTree.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Rules for the source files. Each method returns one sentence for each violation. */
public final class SourceRules {
    /** A Javadoc comment of at least a few words, followed by {@code @NullMarked}. */
    private static final Pattern PACKAGE_INFO =
            Pattern.compile("/\\*\\*.{40,}?\\*/\\s*@NullMarked\\s+package ", Pattern.DOTALL);

    private static final String SECRET =
            "\\w*(?:password|secret|credential|storedkey|serverkey|clientkey|hmac|signature)(?:\\(\\))?(?:\\.value\\(\\))?";

    /** {@code password.equals(}, {@code equals(password}, or {@code equals(other, password}. */
    private static final Pattern COMPARED_SECRET = Pattern.compile(
            SECRET + "\\)?\\.(?:content)?equals(?:ignorecase)?\\(|equals\\((?:[^;(){]*, ?)?" + SECRET + "[,)]",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern DESERIALIZED = Pattern.compile("\\bObjectInputStream\\b|\\breadObject\\(");

    private SourceRules() {}

    public static List<String> importsPointDown(PackageTable packages, List<Source> sources) {
        List<String> violations = new ArrayList<>();
        for (Source source : sources) {
            String from = packages.of(source.packageName()).orElseThrow();
            for (String imported : source.imports()) {
                packages.of(imported)
                        .filter(to -> !packages.mayImport(from, to))
                        .ifPresent(to -> violations.add(
                                "imports point down the package table: package " + packages.described(from)
                                        + " imports " + packages.described(to) + " in " + source + ": " + imported));
            }
        }
        return violations;
    }

    public static List<String> onlyRecordsImportsRecordInternals(PackageTable packages, List<Source> sources) {
        List<String> violations = new ArrayList<>();
        for (Source source : sources) {
            if (packages.of(source.packageName()).orElseThrow().equals("records")) {
                continue;
            }
            source.imports().stream()
                    .filter(imported -> imported.startsWith(Rules.RECORD_INTERNALS))
                    .forEach(imported -> violations.add("only the package records imports " + Rules.RECORD_INTERNALS
                            + ", which Kafka may change at any time: " + source + ": " + imported));
        }
        return violations;
    }

    /** The duration of other comparisons tells how much of a guess is right (CVE-2021-38153). */
    public static List<String> secretsAreComparedInConstantTime(List<Source> sources) {
        return found(COMPARED_SECRET, sources, "passwords and keys are compared with MessageDigest.isEqual");
    }

    /** Java's serialization lets the sender choose which classes run. */
    public static List<String> objectsAreNotDeserialized(List<Source> sources) {
        return found(DESERIALIZED, sources, "nothing uses Java's serialization");
    }

    private static List<String> found(Pattern forbidden, List<Source> sources, String rule) {
        List<String> violations = new ArrayList<>();
        for (Source source : sources) {
            forbidden
                    .matcher(source.text())
                    .results()
                    .forEach(match -> violations.add(rule + ": " + source + ": " + match.group()));
        }
        return violations;
    }

    public static List<String> everyPackageSaysWhatItIsFor(List<Source> sources) {
        List<String> violations = new ArrayList<>();
        new TreeMap<>(sources.stream().collect(groupingBy(Source::packageName))).forEach((name, files) -> {
            if (files.stream().noneMatch(SourceRules::saysWhatItsPackageIsFor)) {
                violations.add(
                        "every package has a package-info.java that says in Javadoc what it is for and is @NullMarked:"
                                + " package " + name + " has none");
            }
        });
        return violations;
    }

    private static boolean saysWhatItsPackageIsFor(Source source) {
        return source.file().endsWith("package-info.java")
                && PACKAGE_INFO.matcher(source.text()).find();
    }
}
