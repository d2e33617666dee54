package barnabas;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.architecture.PackageTable;
import barnabas.architecture.Rules;
import barnabas.architecture.SourceRules;
import barnabas.architecture.SourceTree;
import barnabas.architecture.SourceTree.Source;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks the structure of the project. {@link PackageTable} contains the table of packages. */
class ArchitectureTest {
    private static final PackageTable PACKAGES = new PackageTable("barnabas");
    private static final Rules RULES = new Rules(PACKAGES);

    private static JavaClasses classes;
    private static List<Source> sources;

    @BeforeAll
    static void readTheProject() {
        classes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("barnabas");
        sources = new SourceTree(Path.of("src/main/java")).below("barnabas");
    }

    @Test
    void everyClassIsInAPackageOfTheTable() {
        RULES.everyClassIsInAPackageOfTheTable().check(classes);
    }

    @Test
    void importsPointDown() {
        RULES.importsPointDown().check(classes);
        assertThat(SourceRules.importsPointDown(PACKAGES, sources)).isEmpty();
    }

    @Test
    void packagesHaveNoCycles() {
        RULES.packagesHaveNoCycles().check(classes);
    }

    @Test
    void purePackagesOnlyCompute() {
        RULES.purePackagesOnlyCompute().check(classes);
    }

    @Test
    void purePackagesReadNoClock() {
        RULES.purePackagesReadNoClock().check(classes);
    }

    @Test
    void onlyRecordsUsesKafkasRecordInternals() {
        RULES.onlyRecordsUsesRecordInternals().check(classes);
        assertThat(SourceRules.onlyRecordsImportsRecordInternals(PACKAGES, sources))
                .isEmpty();
    }

    @Test
    void onlyTheJournalAppendsToTheLog() {
        RULES.onlyJournalAppends().check(classes);
    }

    @Test
    void secretsAreComparedInConstantTime() {
        assertThat(SourceRules.secretsAreComparedInConstantTime(sources)).isEmpty();
    }

    @Test
    void objectsAreNotDeserialized() {
        assertThat(SourceRules.objectsAreNotDeserialized(sources)).isEmpty();
    }

    @Test
    void everyPackageSaysWhatItIsFor() {
        assertThat(SourceRules.everyPackageSaysWhatItIsFor(sources)).isEmpty();
    }

    @Test
    void scalaTestIsNotOnTheClassPath() {
        assertThat(getClass().getResource("/org/junit/jupiter/api/Test.class")).isNotNull();
        assertThat(getClass().getResource("/org/scalatest/Suite.class")).isNull();
    }
}
