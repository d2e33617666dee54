package barnabas.it.schemas;

import static barnabas.format.AvroTexts.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.management.schemas.RegistryHttp;
import barnabas.management.schemas.RegistryHttp.Answer;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Registers schemas while brokers fail, and checks what they have confirmed (rules R4 to R6). For several threads. */
public final class SchemaHistory {
    private static final int SUBJECTS = 20;

    private record Confirmed(String subject, int version, int id, String schema) {}

    private final Queue<Confirmed> confirmed = new ConcurrentLinkedQueue<>();
    private final AtomicInteger variants = new AtomicInteger();

    /** The number of confirmed registrations. */
    public int size() {
        return confirmed.size();
    }

    /** Returns false if the registry is not available. */
    public boolean registerNew(RegistryHttp broker) {
        return register(broker, "always-new", variants.incrementAndGet()) != null;
    }

    /** Clients often send the same new schema at the same time, to the same subject or to another one. */
    public void registerAny(List<RegistryHttp> brokers, Random random) {
        int variant = random.nextInt(3) == 0 ? variants.get() : variants.incrementAndGet();
        try {
            Confirmed registered =
                    register(brokers.get(random.nextInt(brokers.size())), "s" + random.nextInt(SUBJECTS), variant);
            if (registered != null) {
                assertIsNotDenied(brokers.get(random.nextInt(brokers.size())), registered);
            }
        } catch (UncheckedIOException brokerIsDead) {
            // The next turn asks another broker.
        }
    }

    /** Null if the registry is not available. */
    private @Nullable Confirmed register(RegistryHttp broker, String subject, int variant) {
        Answer answer = broker.register(subject, order(variant));
        if (answer.status() == 503) {
            return null;
        }
        Confirmed registered = new Confirmed(
                subject,
                answer.ok().path("version").asInt(),
                answer.ok().path("id").asInt(),
                order(variant));
        confirmed.add(registered);
        return registered;
    }

    /** A consumer would fail on a 404, so a broker that does not know has to say 503. */
    private static void assertIsNotDenied(RegistryHttp broker, Confirmed registered) {
        Answer answer = broker.get("/schemas/ids/" + registered.id());
        if (answer.status() != 503) {
            assertThat(answer.ok().path("schema").asText()).isEqualTo(registered.schema());
        }
    }

    /** No confirmation contradicts another one, and each of these brokers has all confirmed schemas. */
    public void assertKeptBy(List<RegistryHttp> brokers) {
        assertOne("schema for each id", Confirmed::id, Confirmed::schema);
        assertOne("id for each schema", Confirmed::schema, Confirmed::id);
        assertOne("id for each version", each -> List.of(each.subject(), each.version()), Confirmed::id);
        assertOne("version for a schema in a subject", each -> List.of(each.subject(), each.id()), Confirmed::version);
        brokers.forEach(this::assertHasAllConfirmed);
    }

    private void assertOne(String what, Function<Confirmed, Object> key, Function<Confirmed, Object> value) {
        assertThat(confirmed.stream()
                        .collect(Collectors.groupingBy(key, Collectors.mapping(value, Collectors.toSet())))
                        .values())
                .as("one " + what)
                .allMatch(values -> values.size() == 1);
    }

    private void assertHasAllConfirmed(RegistryHttp broker) {
        JsonNode all = await().ignoreException(UncheckedIOException.class)
                .until(() -> broker.get("/schemas"), answer -> answer.status() != 503)
                .ok();
        Set<Confirmed> stored = all.valueStream()
                .map(each -> new Confirmed(
                        each.path("subject").asText(),
                        each.path("version").asInt(),
                        each.path("id").asInt(),
                        each.path("schema").asText()))
                .collect(Collectors.toSet());
        assertThat(confirmed).allMatch(stored::contains);
    }

    void assertServesTheFirstById(RegistryHttp broker) {
        Confirmed first = confirmed.element();
        assertThat(broker.get("/schemas/ids/" + first.id()).ok().path("schema").asText())
                .isEqualTo(first.schema());
    }
}
