package barnabas.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.Browser;
import barnabas.it.Clients;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** A day's work in the console, in a browser and with one mistake in each form. Kafka's clients check the results. */
@Tag("system")
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleTasksIT {
    private static final ConfigResource ORDERS = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
    private static final ConfigResource MAILERS = new ConfigResource(ConfigResource.Type.GROUP, "mailers");
    private static final String MARKUP = "<b>\"&";

    private static BrokerProcess broker;
    private static Clients clients;
    private static Admin admin;
    private static Browser browser;

    @BeforeAll
    static void start() {
        assumeThat(Browser.missing())
                .as("this test needs chromium and chromedriver on the path")
                .isEmpty();
        broker = BrokerProcess.create()
                .with("management.writable = true")
                .with("security.authorization = observe")
                .start();
        clients = Clients.of(broker);
        admin = clients.admin();
        browser = Browser.start();
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
        if (broker != null) {
            admin.close();
            broker.close();
        }
    }

    /** The browser also complains of the status of a refused form. */
    @AfterEach
    void noScriptHasFailedAndNoTextHasBecomeMarkup() {
        assertThat(browser.complaints()).allMatch(complaint -> complaint.matches(".* a status of 40[049] .*"));
        assertThat(browser.texts("main b")).isEmpty();
    }

    private static void open(String path) {
        browser.open(broker.management() + path);
    }

    private static String field(String name) {
        return "[name='" + name + "']";
    }

    /** The field has kept its text, is marked and has the focus. */
    private static void assertRefused(String name, String typed, String message) {
        assertThat(browser.texts("#fault")).singleElement().asString().contains(message);
        assertThat(browser.find("[aria-invalid]").getDomAttribute("name")).isEqualTo(name);
        assertThat(browser.find("[aria-invalid]").getDomProperty("value")).isEqualTo(typed);
        await("the field has the focus")
                .until(() -> name.equals(browser.focused().getDomAttribute("name")));
    }

    private static Map<String, String> own(ConfigResource resource) throws Exception {
        return admin.describeConfigs(List.of(resource)).all().get().get(resource).entries().stream()
                .filter(entry -> entry.source().name().matches("DYNAMIC_(TOPIC|GROUP)_CONFIG"))
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    private static int partitions() throws Exception {
        return admin.describeTopics(List.of("orders"))
                .allTopicNames()
                .get()
                .get("orders")
                .partitions()
                .size();
    }

    private static void photographPages(String suffix) throws Exception {
        for (String path :
                List.of("topics", "new-topic", "access/users", "access/acls", "access/quotas", "doctor", "")) {
            open("/" + path);
            if (path.isEmpty()) {
                await("the findings are shown")
                        .until(() -> !browser.texts("#findings details").isEmpty());
            }
            browser.photograph((path.isEmpty() ? "overview" : path.replace("access/", "")) + suffix);
        }
    }

    @Test
    @Order(1)
    void internalTopicsAreHiddenUntilAskedFor() throws Exception {
        photographPages("-empty");
        open("/topics");
        assertThat(browser.texts("#found")).containsExactly("There are no topics.");

        browser.find("#internal").click();
        await().until(() -> browser.texts("#found tbody th"), List.of("__consumer_offsets")::equals);
    }

    @Test
    @Order(2)
    void aTopicIsCreated() throws Exception {
        open("/topics");
        browser.follow("a[href='/new-topic']");
        browser.fill("#name", "orders");
        browser.fill("#partitions", "2");
        browser.fill("#replicationFactor", "3");
        browser.fill(field("retention.ms"), "30d");
        browser.follow("#create button");
        assertRefused("replicationFactor", "3", "3 replicas need as many brokers");
        browser.photograph("new-topic-refused");

        browser.fill("#replicationFactor", "");
        browser.follow("#create button");
        assertThat(browser.texts("h1, [role=status].notice")).containsExactly("orders", "✓ The topic was created.");
        assertThat(partitions()).isEqualTo(2);
        assertThat(own(ORDERS)).isEqualTo(Map.of("retention.ms", "2592000000"));
    }

    @Test
    @Order(3)
    void itsSettingsAreChanged() throws Exception {
        open("/topics/orders");
        browser.follow(".tabs a[href$=settings]");
        assertThat(browser.texts(".setting"))
                .contains("retention.ms The age from which segments are deleted. -1: no limit. Default: 7d");
        assertThat(browser.find(field("retention.ms")).getDomProperty("value")).isEqualTo("30d");
        browser.fill(field("retention.ms"), "");
        browser.fill(field("retention.bytes"), "1 GiB");
        browser.photograph("settings");
        browser.find(".others summary").click();
        browser.photograph("settings-all");
        browser.fill(field("segment.ms"), MARKUP);
        browser.follow("#configure button");
        assertRefused("segment.ms", MARKUP, "segment.ms: '" + MARKUP + "' is not a time");
        browser.photograph("topic-settings-refused");

        browser.fill(field("segment.ms"), "3600000");
        browser.follow("#configure button");
        assertThat(browser.texts(".notice")).containsExactly("✓ The settings were saved.");
        assertThat(own(ORDERS)).isEqualTo(Map.of("retention.bytes", "1073741824", "segment.ms", "3600000"));
    }

    @Test
    @Order(4)
    void partitionsAreAdded() throws Exception {
        open("/topics/orders/settings");
        browser.fill("#partitions", "1");
        browser.follow("#add button");
        assertRefused("partitions", "1", "cannot shrink to 1");

        browser.fill("#partitions", "3");
        browser.follow("#add button");
        assertThat(browser.texts("#partitions tbody tr")).hasSize(3);
        assertThat(partitions()).isEqualTo(3);
    }

    @Test
    @Order(5)
    void messagesAreShownFromATimeOn() throws Exception {
        Instant first = Instant.now().minus(Duration.ofHours(4)).truncatedTo(ChronoUnit.MINUTES);
        try (Producer<byte[], byte[]> producer = clients.producer(Map.of())) {
            for (int minute = 0; minute < 200; minute++) {
                long timeMs = first.plus(Duration.ofMinutes(minute)).toEpochMilli();
                producer.send(
                        new ProducerRecord<>("orders", minute % 3, timeMs, null, ("order-" + minute).getBytes(UTF_8)));
            }
        }
        open("/topics/orders/messages");
        browser.fill("#time", "yesterday");
        browser.follow("form.search button");
        assertRefused("time", "yesterday", "write 2026-01-31 12:00");

        browser.fill(
                "#time",
                first.plus(Duration.ofHours(2)).toString().substring(0, 16).replace('T', ' '));
        browser.follow("form.search button");
        String values = ".messages tbody tr > :nth-child(5)";
        assertThat(browser.texts(values))
                .isEqualTo(IntStream.range(120, 170)
                        .mapToObj(minute -> "order-" + minute)
                        .toList());
        browser.photograph("messages-from-a-time");
        browser.follow("#newer");
        assertThat(browser.texts(values)).startsWith("order-170").endsWith("order-199");
    }

    @Test
    @Order(6)
    void aMessageIsWritten() {
        open("/topics/orders/messages");
        browser.find("#produce summary").click();
        browser.fill("#w-value", "\n" + MARKUP + "</textarea>");
        browser.fill("#w-partition", "7");
        browser.follow("#produce button");
        assertRefused("partition", "7", "There is no partition 'orders-7'");
        assertThat(browser.find("#w-value").getDomProperty("value")).isEqualTo("\n" + MARKUP + "</textarea>");

        browser.fill("#w-partition", "2");
        browser.follow("#produce button");
        assertThat(browser.url()).contains("/topics/orders/messages/2/");
    }

    @Test
    @Order(7)
    void theSettingsOfAShareGroupAreChanged() throws Exception {
        try (ShareConsumer<byte[], byte[]> member = new KafkaShareConsumer<>(
                Map.<String, Object>of("bootstrap.servers", clients.bootstrap(), "group.id", "mailers"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            member.subscribe(List.of("orders"));
            await("the group exists")
                    .pollInSameThread()
                    .until(() -> member.poll(Duration.ofMillis(100)).isEmpty()
                            && broker.get("/api/groups").contains("mailers"));
        }
        open("/groups/mailers");
        browser.follow(".tabs a[href$=settings]");
        browser.fill(field("errors.deadletterqueue.topic.name"), "dlq.mail");
        browser.fill(field("share.record.lock.duration.ms"), "5min");
        browser.follow("#configure button");
        assertRefused("share.record.lock.duration.ms", "5min", "must not be above");
        browser.photograph("group-settings-refused");

        browser.fill(field("share.record.lock.duration.ms"), "45s");
        browser.follow("#configure button");
        assertThat(own(MAILERS))
                .isEqualTo(Map.of(
                        "errors.deadletterqueue.topic.name", "dlq.mail", "share.record.lock.duration.ms", "45000"));

        open("/groups/mailers");
        browser.find("#redeliver summary").click();
        browser.fill("#r-max", "all");
        browser.follow("#redeliver button");
        assertRefused("max", "all", "must be a whole number");
    }

    @Test
    @Order(8)
    void aGroupIsDeletedWhenItHasNoMembers() throws Exception {
        String group = "kitchen " + MARKUP;
        try (Consumer<byte[], byte[]> member =
                clients.consumer(Map.of("group.id", group, "auto.offset.reset", "earliest"))) {
            member.subscribe(List.of("orders"));
            await("the member reads")
                    .pollInSameThread()
                    .until(() -> !member.poll(Duration.ofMillis(100)).isEmpty());
            member.commitSync();
            open("/groups");
            browser.follow("a[href^='/groups/kitchen']");
            browser.find("#seek summary").click();
            browser.fill("#s-topic", "oders");
            browser.follow("#seek button");
            assertRefused("topic", "oders", "There is no topic 'oders'");

            browser.find("#delete summary").click();
            browser.fill("#confirm", "kitchen");
            browser.follow("#delete button");
            assertRefused("confirm", "kitchen", "Nothing was deleted");
            browser.photograph("group-delete-refused");

            browser.fill("#confirm", group);
            browser.follow("#delete button");
            assertThat(browser.texts("#fault")).singleElement().asString().endsWith("has members: stop them first.");
        }
        browser.follow("#delete button");
        assertThat(browser.texts(".notice")).containsExactly("✓ The group was deleted.");
        assertThat(admin.listGroups().all().get())
                .extracting(GroupListing::groupId)
                .containsExactly("mailers");
    }

    @Test
    @Order(9)
    void usersAclsAndQuotasAreRead() throws Exception {
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        "kim", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 8192), "plums")))
                .all()
                .get();
        admin.createAcls(Stream.of("kim", "ada")
                        .map(user -> new AclBinding(
                                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.PREFIXED),
                                new AccessControlEntry(
                                        "User:" + user, "*", AclOperation.READ, AclPermissionType.ALLOW)))
                        .toList())
                .all()
                .get();
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "kim")),
                        List.of(
                                new ClientQuotaAlteration.Op("request_percentage", 12.5),
                                new ClientQuotaAlteration.Op("consumer_byte_rate", 2048.0)))))
                .all()
                .get();

        browser.follow("nav a[href='/access']");
        assertThat(browser.texts("tbody tr")).containsExactly("kim SCRAM-SHA-512 (8,192 iterations) ACLs");
        browser.follow("tbody a");
        assertThat(browser.texts("tbody tr")).containsExactly("User:kim ✓ ALLOW READ TOPIC orders prefix *");
        assertThat(browser.texts(".notice.warn")).singleElement().asString().endsWith("is observe.");
        browser.follow(".tabs a[href$=quotas]");
        assertThat(browser.texts("tbody tr"))
                .containsExactly("kim – – consumer_byte_rate 2.0 KiB/s request_percentage 12.5 %");
    }

    @Test
    @Order(10)
    void theOverviewHasTheFindingsOfTheDoctor() throws Exception {
        open("/");
        await().until(() ->
                browser.texts("#findings .bad").stream().anyMatch(finding -> finding.startsWith("✕ security:")));
        browser.find("#findings summary").click();
        List<String> inOrder = browser.texts("#findings li");
        assertThat(inOrder).contains("controller: broker 1", "queues: nothing holds up 1 of 1 share groups");

        // The figures around the findings are replaced from time to time.
        browser.ask("(document.getElementById('standing').isFormer = true, htmx.trigger(document.body, 'slow-tick'))");
        await().until(() ->
                browser.ask("!document.getElementById('standing').isFormer").equals(true));
        assertThat(browser.texts("#findings li")).isEqualTo(inOrder);
    }

    @Test
    @Order(11)
    void oneOfAThousandTopicsIsFoundAndDeletedAfterTypingItsName() throws Exception {
        admin.createTopics(IntStream.range(1, 1000)
                        .mapToObj(
                                number -> new NewTopic("customers.region-" + number + ".address-changes", 1, (short) 1))
                        .toList())
                .all()
                .get();
        photographPages("-1000");
        open("/topics");
        browser.fill("#contains", "ord");
        await().until(() -> browser.texts("#found tbody th"), List.of("orders")::equals);
        browser.follow("#found tbody th a");
        browser.follow(".tabs a[href$=settings]");
        browser.fill("#confirm", "Orders");
        browser.follow("#delete button");
        assertRefused("confirm", "Orders", "Nothing was deleted");
        assertThat(partitions()).isEqualTo(3);

        browser.fill("#confirm", "orders");
        browser.follow("#delete button");
        assertThat(browser.texts(".notice.good")).containsExactly("✓ The topic was deleted.");
        assertThat(admin.listTopics().names().get()).hasSize(999).doesNotContain("orders");
    }
}
