package barnabas.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.conditions.ArchConditions.accessTargetWhere;
import static com.tngtech.archunit.lang.conditions.ArchConditions.dependOnClassesThat;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Rules for the compiled classes below the root of {@link PackageTable}. */
public final class Rules {
    static final String RECORD_INTERNALS = "org.apache.kafka.common.record.internal";

    /** Packages with threads, files, sockets or actors. Their sub-packages count, too. */
    private static final List<String> OUTSIDE_WORLD =
            List.of("akka", "java.io", "java.nio.file", "java.net", "java.util.concurrent");

    /** Types that are threads or clocks. */
    private static final Set<String> THREADS_AND_CLOCKS = Set.of(
            "java.lang.Thread",
            "java.lang.ThreadLocal",
            "java.lang.Process",
            "java.lang.ProcessBuilder",
            "java.time.Clock",
            "java.time.InstantSource",
            "java.util.Timer");

    private final PackageTable packages;

    public Rules(PackageTable packages) {
        this.packages = packages;
    }

    public ArchRule everyClassIsInAPackageOfTheTable() {
        return classes()
                .should(new ArchCondition<>("be in a package of the table") {
                    @Override
                    public void check(JavaClass item, ConditionEvents events) {
                        String name = packages.of(item.getPackageName()).orElse("none");
                        events.add(new SimpleConditionEvent(
                                item,
                                packages.known(name),
                                item.getName() + " is in " + name + ", which is not in the table"));
                    }
                })
                .as("every class is in a package of the table");
    }

    public ArchRule importsPointDown() {
        return classes()
                .should(new ArchCondition<>("import only packages of lower levels") {
                    @Override
                    public void check(JavaClass item, ConditionEvents events) {
                        item.getDirectDependenciesFromSelf().forEach(dependency -> judge(dependency, events));
                    }
                })
                .as("imports point down the package table, and client imports no package of the broker");
    }

    private void judge(Dependency dependency, ConditionEvents events) {
        String from = packages.of(dependency.getOriginClass().getName()).orElse("");
        String to = packages.of(
                        dependency.getTargetClass().getBaseComponentType().getName())
                .orElse("");
        if (!packages.mayImport(from, to)) {
            events.add(SimpleConditionEvent.violated(
                    dependency,
                    "package " + packages.described(from) + " imports " + packages.described(to) + ": "
                            + dependency.getDescription()));
        }
    }

    public ArchRule packagesHaveNoCycles() {
        return slices().matching(packages.root() + ".(**)")
                .should()
                .beFreeOfCycles()
                .as("packages do not import each other in a cycle");
    }

    public ArchRule purePackagesOnlyCompute() {
        return noClasses()
                .that(describe("are in a pure package", (JavaClass item) -> packages.pure(item.getName())))
                .should(dependOnClassesThat(describe("give access to the outside world", Rules::isOfTheOutsideWorld)))
                .as("pure packages use no Akka, files, sockets, threads or clocks");
    }

    private static boolean isOfTheOutsideWorld(JavaClass item) {
        String packageName = item.getBaseComponentType().getPackageName();
        return THREADS_AND_CLOCKS.contains(item.getBaseComponentType().getName())
                || OUTSIDE_WORLD.stream()
                        .anyMatch(name -> packageName.equals(name) || packageName.startsWith(name + "."));
    }

    public ArchRule purePackagesReadNoClock() {
        return noClasses()
                .that(describe("are in a pure package", (JavaClass item) -> packages.pure(item.getName())))
                .should(accessTargetWhere(target("a clock", Rules::readsAClock)))
                .as("pure packages read no clock: the time is an argument");
    }

    private static boolean readsAClock(AccessTarget target) {
        String owner = target.getOwner().getName();
        String name = target.getName();
        return (owner.equals("java.lang.System") && (name.equals("currentTimeMillis") || name.equals("nanoTime")))
                || (owner.startsWith("java.time.") && name.equals("now"))
                || (owner.equals("java.util.Date") && name.equals("<init>"));
    }

    public ArchRule onlyRecordsUsesRecordInternals() {
        return noClasses()
                .that()
                .resideOutsideOfPackage(packages.root() + ".records..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(RECORD_INTERNALS + "..")
                .as("only the package records uses " + RECORD_INTERNALS + ", which Kafka may change at any time");
    }

    /**
     * Every batch in the log goes through Akka Persistence. Besides the journal, only the log itself may call its
     * append.
     */
    public ArchRule onlyJournalAppends() {
        String log = packages.root() + ".log.PartitionLog";
        return noClasses()
                .that()
                .resideOutsideOfPackages(packages.root() + ".journal..", packages.root() + ".log..")
                .should(accessTargetWhere(target(
                        "PartitionLog.append",
                        target -> target.getOwner().getName().equals(log)
                                && target.getName().startsWith("append"))))
                .as("only the package journal calls the log's append");
    }

    private static DescribedPredicate<JavaAccess<?>> target(String description, Predicate<AccessTarget> predicate) {
        return describe(description, access -> predicate.test(access.getTarget()));
    }
}
