package barnabas.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.architecture.SourceTree.Source;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.Test;

/** Each rule reports the classes that break it, explains what is wrong, and does not report others. */
class FixtureTest {
    private static final String ROOT = "barnabas.architecture.fixture";

    private final PackageTable packages = new PackageTable(ROOT);
    private final Rules rules = new Rules(packages);
    private final List<Source> sources = new SourceTree(Path.of("src/test/java")).below(ROOT);

    @Test
    void anImportOfAHigherLevelIsReported() {
        violationsOf(rules.importsPointDown())
                .contains("imports point down the package table")
                .contains("package broker (level 5) imports server (level 7)")
                .doesNotContain("package server");
        violationsOf(SourceRules.importsPointDown(packages, sources))
                .contains("imports point down the package table: package broker (level 5) imports server (level 7)")
                .doesNotContain("package server");
    }

    @Test
    void aClientThatImportsAPackageOfTheBrokerIsReported() {
        violationsOf(rules.importsPointDown())
                .contains("client imports no package of the broker")
                .contains("package client (level 2) imports log (level 1)")
                .doesNotContain("imports model");
    }

    @Test
    void aPackageThatIsNotInTheTableIsReported() {
        violationsOf(rules.everyClassIsInAPackageOfTheTable())
                .contains("every class is in a package of the table")
                .contains("attic.Drawer")
                .doesNotContain("model.Name");
    }

    @Test
    void aCycleOfPackagesIsReported() {
        violationsOf(rules.packagesHaveNoCycles())
                .contains("packages do not import each other in a cycle")
                .contains("Slice gateway.admin", "Slice gateway");
    }

    @Test
    void aPurePackageThatUsesActorsFilesOrThreadsIsReported() {
        violationsOf(rules.purePackagesOnlyCompute())
                .contains("pure packages use no Akka, files, sockets, threads or clocks")
                .contains("StartsAThread", "java.lang.Thread")
                .contains("OpensAFile", "java.nio.file.Path")
                .contains("WaitsForAFuture", "java.util.concurrent.CompletableFuture")
                .contains("TellsAnActor", "akka.actor.typed.ActorRef")
                .doesNotContain("type <java.nio.ByteBuffer>");
    }

    @Test
    void aPurePackageThatReadsAClockIsReported() {
        violationsOf(rules.purePackagesReadNoClock())
                .contains("pure packages read no clock: the time is an argument")
                .contains("java.time.Instant.now()", "java.lang.System.nanoTime()")
                .doesNotContain("EPOCH");
    }

    @Test
    void recordInternalsOutsideOfRecordsAreReported() {
        violationsOf(rules.onlyRecordsUsesRecordInternals())
                .contains("only the package records uses org.apache.kafka.common.record.internal")
                .contains("KnowsRecordInternals")
                .doesNotContain("Codec");
    }

    @Test
    void aCopiedConstantOfRecordInternalsIsReportedFromTheSource() {
        violationsOf(SourceRules.onlyRecordsImportsRecordInternals(packages, sources))
                .contains("only the package records imports org.apache.kafka.common.record.internal")
                .contains("CopiesAConstant.java")
                .doesNotContain("Codec");
    }

    @Test
    void anAppendThatBypassesTheJournalIsReported() {
        violationsOf(rules.onlyJournalAppends())
                .contains("only the package journal calls the log's append")
                .contains("AppendsPastTheJournal.called", "AppendsPastTheJournal.referred")
                .doesNotContain("journal.Appends");
    }

    @Test
    void aSecretThatIsComparedWithEqualsIsReported() {
        assertThat(SourceRules.secretsAreComparedInConstantTime(sources))
                .hasSize(4)
                .allMatch(violation -> violation.contains("ComparesSecrets.java"));
    }

    @Test
    void javasSerializationIsReported() {
        violationsOf(SourceRules.objectsAreNotDeserialized(sources))
                .contains("nothing uses Java's serialization")
                .contains("ReadsAnObject.java");
    }

    @Test
    void aPackageWithoutADescriptionIsReported() {
        violationsOf(SourceRules.everyPackageSaysWhatItIsFor(sources))
                .contains("every package has a package-info.java")
                .contains("package " + ROOT + ".attic has none")
                .contains("package " + ROOT + ".metadata has none")
                .doesNotContain("package " + ROOT + ".model has none");
    }

    private static AbstractStringAssert<?> violationsOf(ArchRule rule) {
        return assertThat(rule.evaluate(Imported.FIXTURE).getFailureReport().toString());
    }

    private static AbstractStringAssert<?> violationsOf(List<String> violations) {
        return assertThat(String.join("\n", violations));
    }

    private static final class Imported {
        static final JavaClasses FIXTURE = new ClassFileImporter().importPackages(ROOT);
    }
}
