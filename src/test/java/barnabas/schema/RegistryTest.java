package barnabas.schema;

import static barnabas.format.AvroTexts.field;
import static barnabas.format.AvroTexts.order;
import static barnabas.format.AvroTexts.record;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.schema.SchemaRequest.Check;
import barnabas.schema.SchemaRequest.DeleteSubject;
import barnabas.schema.SchemaRequest.DeleteVersion;
import barnabas.schema.SchemaRequest.GetSchema;
import barnabas.schema.SchemaRequest.GetVersion;
import barnabas.schema.SchemaRequest.Import;
import barnabas.schema.SchemaRequest.ListByPrefix;
import barnabas.schema.SchemaRequest.ListOfSubject;
import barnabas.schema.SchemaRequest.ListWithEqualSchema;
import barnabas.schema.SchemaRequest.LookUp;
import barnabas.schema.SchemaRequest.Register;
import barnabas.schema.SchemaRequest.SetConfig;
import barnabas.schema.SchemaRequest.SetMode;
import barnabas.schema.SchemaResponse.Checked;
import barnabas.schema.SchemaResponse.Deleted;
import barnabas.schema.SchemaResponse.FoundVersion;
import barnabas.schema.SchemaResponse.Refused;
import barnabas.schema.SchemaResponse.Registered;
import barnabas.schema.SchemaResponse.VersionPage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryTest {
    private static final String ADDRESS = record("Address", field("city", "string"));
    private static final String PERSON = record("Person", field("home", "Address"));

    private DrivenRegistry registry = new DrivenRegistry(64 << 20);

    private static Schema schema(String text, SchemaReference... references) {
        return new Schema(SchemaType.AVRO, text, List.of(references), null);
    }

    private static Register registration(String subject, String text, SchemaReference... references) {
        return new Register(subject, schema(text, references), false, true);
    }

    private Version register(String subject, String text, SchemaReference... references) {
        SchemaResponse response = registry.ask(registration(subject, text, references));
        assertThat(response).isInstanceOf(Registered.class);
        return ((Registered) response).version();
    }

    private void assertRefused(SchemaRequest request, SchemaError error) {
        assertThat(registry.ask(request))
                .isInstanceOfSatisfying(
                        Refused.class,
                        refused -> assertThat(refused.error())
                                .as(refused.message())
                                .isEqualTo(error));
    }

    private void assertAnswered(SchemaRequest request) {
        assertThat(registry.ask(request)).isNotInstanceOf(Refused.class);
    }

    private static DeleteVersion deletion(String subject, int number, boolean permanent) {
        return new DeleteVersion(new VersionKey(subject, number), permanent);
    }

    @Test
    void aClusterWithCopiesTakesItsIdsFromABlockAboveAllThatItKnows() {
        AtomicBoolean hasCopies = new AtomicBoolean();
        registry = new DrivenRegistry(64 << 20, new SchemaIds(hasCopies::get, () -> true, new Random(1)));
        assertThat(register("own", "\"int\"").id()).isEqualTo(1);

        hasCopies.set(true);
        int first = register("first", "\"long\"").id();
        registry.compactAndRestart(new Random(2));

        assertThat(first).isGreaterThan(1 << 30);
        assertThat(register("second", "\"float\"").id()).isEqualTo(first + 1);

        // The source is a Barnabas with a block of its own, in which it goes on counting.
        int ofSource = first + 5000;
        importInto("theirs", "\"double\"", ofSource);
        assertThat(register("third", "\"string\"").id()).isGreaterThan(ofSource + 50_000);
    }

    @Test
    void anOwnIdIsAnEarlierOneUntilAnImportConfirmsIt() {
        register("first", "\"int\"");
        register("second", "\"long\"");
        importInto("theirs", "\"float\"", 3);
        assertThat(registry.ask(new SchemaRequest.GetEarlierIds()))
                .isEqualTo(new SchemaResponse.EarlierIds(List.of(1, 2)));

        importInto("first", "\"int\"", 1);
        registry.compactAndRestart(new Random(1));

        assertThat(registry.ask(new SchemaRequest.GetEarlierIds()))
                .isEqualTo(new SchemaResponse.EarlierIds(List.of(2)));
    }

    private void importInto(String subject, String text, int id) {
        assertAnswered(new SchemaRequest.SetMode(subject, Mode.IMPORT, true, 0));
        assertAnswered(new SchemaRequest.Import(subject, schema(text), id, 1));
    }

    private void setLevel(String subject, Compatibility level) {
        assertAnswered(new SetConfig(subject, level, null, true));
    }

    private void setMode(String subject, Mode mode) {
        assertAnswered(new SetMode(subject, mode, true, 0));
    }

    @Test
    void theSameSchemaHasOneIdInAllSubjects() {
        assertThat(register("a", order(1))).isEqualTo(new Version("a", 1, 1, false));
        assertThat(register("a", order(2))).isEqualTo(new Version("a", 2, 2, false));
        assertThat(register("b", " " + order(2))).isEqualTo(new Version("b", 1, 2, false));
        assertThat(register("a", order(1) + " ")).isEqualTo(new Version("a", 1, 1, false));
    }

    @Test
    void aChangeIsCheckedAgainstTheChangeBeforeIt() {
        registry.send(registration("a", record("R", field("v", "int"))));
        long second = registry.send(registration("a", record("R", field("v", "string"))));

        registry.finishAll();

        assertThat(registry.responseTo(second))
                .isInstanceOfSatisfying(
                        Refused.class, refused -> assertThat(refused.message()).contains("version 1", "'v'"));
    }

    @Test
    void readsAndKnownTextsDoNotWaitForAChangeAndDoNotSeeIt() {
        register("a", " " + order(1));
        registry.send(registration("a", order(2)));
        registry.finishAnalyses();
        int analyses = registry.analyses();

        assertThat(registry.responseTo(registry.send(registration("a", " " + order(1)))))
                .isInstanceOf(Registered.class);
        assertThat(registry.responseTo(registry.send(new LookUp("a", schema(order(1)), Visibility.LIVE))))
                .isInstanceOf(FoundVersion.class);
        assertThat(registry.responseTo(registry.send(new GetSchema(2)))).isInstanceOf(Refused.class);
        assertThat(registry.analyses()).isEqualTo(analyses);
    }

    @Test
    void aFailedWriteLeavesNothingAndTheNextChangeGoesOn() {
        registry.send(registration("a", order(1)));
        long next = registry.send(registration("b", order(2)));
        registry.finishAnalyses();

        registry.failWrite();
        registry.finishAll();

        assertThat(((Registered) registry.responseTo(next)).version().id()).isEqualTo(1);
        assertRefused(new ListOfSubject("a", Visibility.ALL, VersionKey.START), SchemaError.UNKNOWN_SUBJECT);
    }

    @Test
    void onlySoManyRequestsAndBytesWait() {
        IntStream.range(0, Registry.WAITING_MAX).forEach(at -> registry.send(registration("s" + at, order(at))));
        assertRefused(registration("late", order(0)), SchemaError.TOO_MANY_REQUESTS);

        String large = order(0) + " ".repeat(1_000_000);
        IntStream.range(0, 16).forEach(at -> registry.send(new Check("a", schema(large), null)));
        assertRefused(new Check("a", schema(large), null), SchemaError.TOO_MANY_REQUESTS);

        assertThat(register("late", order(0)).number()).isEqualTo(1);
    }

    @Test
    void aTransitiveLevelLooksAtAllLiveVersions() {
        register("a", record("R"));
        register("a", record("R", field("v", "int", "0")));
        String withoutDefault = record("R", field("v", "int"));
        assertThat(registry.ask(new Check("a", schema(withoutDefault), null))).isEqualTo(new Checked(List.of()));

        setLevel(SubjectSettings.GLOBAL, Compatibility.BACKWARD_TRANSITIVE);
        assertRefused(registration("a", withoutDefault), SchemaError.INCOMPATIBLE);

        assertAnswered(deletion("a", 1, false));
        assertThat(register("a", withoutDefault).number()).isEqualTo(3);
    }

    @Test
    void aSchemaThatIsDeletedAndRegisteredAgainHasItsIdInANewVersion() {
        register("a", order(1));
        assertThat(registry.ask(new DeleteSubject("a", false))).isEqualTo(new Deleted(List.of(1)));
        assertAnswered(new GetSchema(1));
        assertRefused(new LookUp("a", schema(order(1)), Visibility.LIVE), SchemaError.UNKNOWN_SUBJECT);

        Version again = register("a", order(1));

        assertThat(again).isEqualTo(new Version("a", 2, 1, false));
        assertThat(registry.ask(new GetVersion(new VersionKey("a", VersionKey.LATEST), Visibility.LIVE)))
                .isEqualTo(new FoundVersion(again, schema(order(1))));
    }

    @Test
    void aDeletionHasTwoStepsAndItsIdIsNotGivenOutAgain() {
        register("a", order(1));
        assertRefused(deletion("a", 1, true), SchemaError.VERSION_IS_NOT_DELETED);
        assertRefused(new DeleteSubject("a", true), SchemaError.SUBJECT_IS_NOT_DELETED);
        assertAnswered(deletion("a", VersionKey.LATEST, false));
        assertRefused(deletion("a", 1, false), SchemaError.VERSION_IS_DELETED);
        assertRefused(new DeleteSubject("a", false), SchemaError.SUBJECT_IS_DELETED);

        assertAnswered(deletion("a", 1, true));

        assertRefused(new GetSchema(1), SchemaError.UNKNOWN_SCHEMA);
        assertThat(register("a", order(2)).id()).isEqualTo(2);
    }

    @Test
    void aSchemaStaysWhileAnotherSubjectHasIt() {
        register("a", order(1));
        register("b", order(1));

        assertAnswered(new DeleteSubject("a", false));
        assertAnswered(new DeleteSubject("a", true));

        assertAnswered(new GetSchema(1));
    }

    @Test
    void aVersionOutlastsThoseThatReferToIt() {
        register("address", ADDRESS);
        register("person", PERSON, new SchemaReference("Address", "address", VersionKey.LATEST));
        assertRefused(new DeleteSubject("address", false), SchemaError.IS_REFERENCED);

        assertAnswered(new DeleteSubject("person", false));
        assertAnswered(new DeleteSubject("address", false));
        assertRefused(new DeleteSubject("address", true), SchemaError.IS_REFERENCED);
        assertRefused(
                registration("other", PERSON, new SchemaReference("Address", "address", 1)),
                SchemaError.INVALID_SCHEMA);

        assertAnswered(new DeleteSubject("person", true));
        assertAnswered(new DeleteSubject("address", true));
    }

    @Test
    void aChangeOfAReferencedTypeIsChecked() {
        register("address", ADDRESS);
        setLevel("address", Compatibility.NONE);
        register("address", record("Address", field("zip", "int")));
        register("person", PERSON, new SchemaReference("Address", "address", 1));

        assertRefused(
                registration("person", PERSON, new SchemaReference("Address", "address", 2)), SchemaError.INCOMPATIBLE);
    }

    @Test
    void aSchemaRefersToAHundredOthersAtMost() {
        register("s0", record("R0"));
        for (int at = 1; at <= SchemaLimits.REFERENCED_SCHEMAS_MAX; at++) {
            register("s" + at, record("R" + at), new SchemaReference("R" + (at - 1), "s" + (at - 1), 1));
        }

        assertRefused(
                registration("top", record("Top"), new SchemaReference("R100", "s100", 1)), SchemaError.TOO_LARGE);
    }

    @Test
    void aFullRegistryTakesSchemasAgainAfterAPermanentDeletion() {
        registry = new DrivenRegistry(2500);
        register("a", order(1));
        register("b", order(2));
        assertRefused(registration("c", order(3)), SchemaError.TOO_LARGE);

        assertAnswered(new DeleteSubject("a", false));
        assertAnswered(new DeleteSubject("a", true));

        assertThat(register("c", order(3)).id()).isEqualTo(3);
    }

    @Test
    void aUserWithoutWriteRegistersOnlyWhatTheSubjectHas() {
        register("a", order(1));

        assertAnswered(new Register("a", schema("\n" + order(1)), false, false));
        assertRefused(new Register("a", schema(order(2)), false, false), SchemaError.NOT_PERMITTED);
    }

    @Test
    void aReadOnlySubjectAnswersForItsSchemasAndRefusesChanges() {
        register("a", order(1));
        setMode("a", Mode.READONLY);

        assertThat(register("a", "\t" + order(1)).number()).isEqualTo(1);
        Stream.of(
                        registration("a", order(2)),
                        new DeleteSubject("a", false),
                        new SetConfig("a", Compatibility.NONE, null, true))
                .forEach(change -> assertRefused(change, SchemaError.FORBIDDEN_BY_MODE));

        setMode("a", Mode.READWRITE);
        setMode(SubjectSettings.GLOBAL, Mode.READONLY_OVERRIDE);
        assertRefused(registration("a", order(2)), SchemaError.FORBIDDEN_BY_MODE);
    }

    @Test
    void anImportKeepsIdsNumbersAndTextsAndRefusesWhatIsTaken() {
        String text = " " + order(1);
        assertRefused(new Import("a", schema(text), 70, 4), SchemaError.FORBIDDEN_BY_MODE);
        assertAnswered(new SetMode(SubjectSettings.GLOBAL, Mode.IMPORT, false, 0));

        assertThat(registry.ask(new Import("a", schema(text), 70, 4)))
                .isEqualTo(new Registered(new Version("a", 4, 70, false), schema(text), true, List.of()));
        assertAnswered(new Import("a", schema(text), 70, 4));
        assertAnswered(new Import("b", schema(text), 50, 1));
        assertThat(((VersionPage) registry.ask(new ListWithEqualSchema(50, VersionKey.START))).versions())
                .extracting(Version::id)
                .containsExactly(70, 50);
        assertRefused(new Import("c", schema(order(2)), 70, 1), SchemaError.FORBIDDEN_BY_MODE);
        assertRefused(new Import("a", schema(order(2)), 71, 4), SchemaError.FORBIDDEN_BY_MODE);
        assertRefused(registration("a", order(2)), SchemaError.FORBIDDEN_BY_MODE);

        assertAnswered(new SetMode(SubjectSettings.GLOBAL, Mode.READWRITE, false, 99));
        assertThat(register("a", order(1)))
                .as("a serializer that sends the canonical text")
                .isEqualTo(new Version("a", 4, 70, false));
        assertThat(register("a", order(2))).isEqualTo(new Version("a", 5, 100, false));
        assertRefused(new SetMode(SubjectSettings.GLOBAL, Mode.IMPORT, false, 0), SchemaError.FORBIDDEN_BY_MODE);
    }

    @Test
    void aLookUpFindsTheNormalFormAndARegistrationOnlyIfAsked() {
        String unsorted = "{\"type\":\"int\",\"b\":1,\"a\":2}";
        String sorted = "{\"type\":\"int\",\"a\":2,\"b\":1}";
        Version first = register("a", unsorted);

        assertThat(((FoundVersion) registry.ask(new LookUp("a", schema(sorted), Visibility.LIVE))).version())
                .isEqualTo(first);
        assertThat(((Registered) registry.ask(new Register("a", schema(sorted), true, true))).version())
                .isEqualTo(first);
        assertThat(((Registered) registry.ask(new Register("b", schema(unsorted), true, true)))
                        .schema()
                        .text())
                .isEqualTo(sorted);
        assertThat(register("a", sorted).number()).isEqualTo(2);
    }

    @Test
    void aLongListComesInPages() {
        IntStream.rangeClosed(0, Reads.PAGE_VERSIONS).forEach(at -> register("s" + (10_000 + at), "\"int\""));

        VersionPage first = (VersionPage) registry.ask(new ListByPrefix("s", Visibility.LIVE, true, VersionKey.START));
        VersionKey last = first.versions().get(Reads.PAGE_VERSIONS - 1).key();

        assertThat(first.hasMore()).isTrue();
        assertThat(registry.ask(new ListByPrefix("s", Visibility.LIVE, true, last)))
                .isEqualTo(new VersionPage(List.of(new Version("s11000", 1, 1, false)), false));
    }

    /** Rules R3 and R4. A twin that never restarts shows what the answers have to be. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void compactionAndRestartsChangeNoAnswer(long seed) {
        Random random = new Random(seed);
        DrivenRegistry twin = new DrivenRegistry(64 << 20);
        Map<Integer, Schema> everGivenOut = new HashMap<>();
        for (int step = 0; step < 500; step++) {
            SchemaRequest request = randomRequest(random);
            SchemaResponse response = registry.ask(request);
            assertThat(response).as("%s", request).isEqualTo(twin.ask(request));
            if (response instanceof Registered registered) {
                assertThat(everGivenOut.computeIfAbsent(registered.version().id(), id -> registered.schema()))
                        .isEqualTo(registered.schema());
            }
            if (random.nextInt(10) == 0) {
                registry.compactAndRestart(random);
            }
        }
        assertThat(everGivenOut).hasSizeGreaterThan(10);
    }

    private static SchemaRequest randomRequest(Random random) {
        String subject = "s" + random.nextInt(3);
        return switch (random.nextInt(9)) {
            case 0, 1 -> registration(subject, order(random.nextInt(6)));
            case 2 ->
                registration(
                        subject,
                        record("Holder", field("order", "Order")),
                        new SchemaReference("Order", "s0", VersionKey.LATEST));
            case 3 -> deletion(subject, 1 + random.nextInt(4), random.nextBoolean());
            case 4, 5 -> new DeleteSubject(subject, random.nextBoolean());
            case 6 ->
                new SetConfig(subject, random.nextBoolean() ? Compatibility.NONE : Compatibility.FULL, null, true);
            case 7 -> new GetSchema(1 + random.nextInt(30));
            default -> new ListByPrefix("", Visibility.ALL, false, VersionKey.START);
        };
    }

    @Test
    void aSchemaWithItsReferencesWrittenOutIsTheSameVersion() {
        register("address", ADDRESS);
        Version person = register("person", PERSON, new SchemaReference("Address", "address", 1));
        String writtenOut = PERSON.replace("\"Address\"", ADDRESS);

        // The second lookup finds the text among those that the registry remembers.
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(registry.ask(new SchemaRequest.LookUp("person", schema(writtenOut), Visibility.LIVE)))
                    .isInstanceOfSatisfying(
                            SchemaResponse.FoundVersion.class,
                            found -> assertThat(found.version()).isEqualTo(person));
        }
        assertThat(register("person", writtenOut)).isEqualTo(person);
        assertRefused(
                new SchemaRequest.LookUp("person", schema(writtenOut.replace("city", "town")), Visibility.LIVE),
                SchemaError.UNKNOWN_SCHEMA);
    }

    @Test
    void theVersionPropertyOfConfluentMakesNoOtherSchema() {
        Schema marked =
                new Schema(SchemaType.AVRO, ADDRESS, List.of(), "{\"properties\":{\"confluent:version\":\"1\"}}");
        assertAnswered(new Register("address", marked, false, true));
        Schema owned = new Schema(SchemaType.AVRO, ADDRESS, List.of(), "{\"properties\":{\"owner\":\"shop\"}}");

        assertThat(register("address", ADDRESS).number()).isEqualTo(1);
        assertRefused(new SchemaRequest.LookUp("address", owned, Visibility.LIVE), SchemaError.UNKNOWN_SCHEMA);
    }
}
