package barnabas;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.architecture.PackageTable;
import barnabas.architecture.Rules;
import barnabas.architecture.SourceRules;
import barnabas.architecture.SourceTree;
import barnabas.architecture.SourceTree.Source;
import barnabas.consensus.Input;
import barnabas.model.InternalTopicNames;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.internals.Topic;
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

    /** A broker must not load the libraries of schemas at its start. */
    @Test
    void onlyFormatUsesTheLibrariesOfSchemas() {
        ArchRuleDefinition.noClasses()
                .that()
                .resideOutsideOfPackage("barnabas.format..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.avro..", "com.google.protobuf..", "com.squareup..", "com.networknt..")
                .check(classes);
    }

    /** Kafka's method does not know the topic of the schemas (rule R2). */
    @Test
    void onlyOneClassAsksKafkaWhetherATopicIsInternal() {
        ArchRuleDefinition.noClasses()
                .that()
                .doNotBelongToAnyOf(InternalTopicNames.class)
                .should()
                .callMethod(Topic.class, "isInternal", String.class)
                .check(classes);
    }

    /** Applications get the journal in a jar of its own, which depends on the client's jar and on Akka Persistence. */
    @Test
    void theJournalUsesOnlyWhatItsJarHas() {
        ArchRuleDefinition.classes()
                .that()
                .resideInAnyPackage("barnabas.journal..", "barnabas.log..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "barnabas.journal..",
                        "barnabas.log..",
                        "barnabas.records..",
                        "barnabas.model..",
                        "akka",
                        "akka.actor",
                        "akka.dispatch..",
                        "akka.event..",
                        "akka.japi..",
                        "akka.persistence",
                        "akka.persistence.journal..",
                        "akka.persistence.snapshot..",
                        "akka.serialization",
                        "com.typesafe.config..",
                        "java..",
                        "org.apache.kafka.common..",
                        "org.jspecify..",
                        "org.slf4j..",
                        "scala..")
                .check(classes);
    }

    /** Otherwise a simulation would test a path that no broker takes. */
    @Test
    void aBrokerCreatesEachInputOfRaft() {
        assertThat(classes.get(Input.class).getAllSubclasses())
                .isNotEmpty()
                .allSatisfy(input -> assertThat(input.getConstructors())
                        .as("constructors of %s that the main code uses", input.getName())
                        .anyMatch(
                                constructor -> !constructor.getAccessesToSelf().isEmpty()));
    }

    /** The same for the other state machines, whose inputs are the methods that return a step. */
    @Test
    void aBrokerAsksForEachStepOfAStateMachine() {
        assertThat(classes.stream().flatMap(type -> type.getMethods().stream()))
                .filteredOn(method -> method.getModifiers().contains(JavaModifier.PUBLIC)
                        && !method.getOwner().isEnum()
                        && method.getRawReturnType().getSimpleName().equals("Step"))
                .isNotEmpty()
                .filteredOn(method -> method.getAccessesToSelf().isEmpty())
                .as("steps that only tests ask for")
                .isEmpty();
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

    @Test
    void theClassesOfTheQueuesHaveNoCycles() {
        SliceAssignment byTopLevelClass = new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass item) {
                return item.getPackageName().endsWith(".queue")
                        ? SliceIdentifier.of(item.getName().replaceFirst("\\$.*", ""))
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "the classes of the queues";
            }
        };
        SlicesRuleDefinition.slices()
                .assignedFrom(byTopLevelClass)
                .should()
                .beFreeOfCycles()
                .check(classes);
    }
}
