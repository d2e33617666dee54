package barnabas.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.cluster.AccessSettings;
import barnabas.model.InternalTopicNames;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Reads everything that a single broker stores, as its clients do. The result contains no addresses. */
final class RecordedDataReader implements AutoCloseable {
    private static final Duration READ_MAX = Duration.ofSeconds(30);
    private static final int SHOWN_BYTES_MAX = 60;

    private final BrokerProcess broker;
    private final Clients clients;
    private final Admin admin;
    private final RecordedData data = new RecordedData();

    private RecordedDataReader(BrokerProcess broker) {
        this.broker = broker;
        this.clients = Clients.of(broker);
        this.admin = clients.admin();
    }

    /** Reads the data of a broker, with no more than this many events. */
    static RecordedData read(BrokerProcess broker, long eventsMax) throws Exception {
        try (RecordedDataReader reader = new RecordedDataReader(broker)) {
            reader.cluster();
            reader.access();
            reader.topics();
            reader.transactions();
            reader.groups();
            reader.schemas();
            new RecordedDataMirror(broker).read(reader.data);
            reader.events(eventsMax);
            return reader.data;
        }
    }

    @Override
    public void close() {
        admin.close();
    }

    private static <T> T get(KafkaFuture<T> answer) throws Exception {
        return answer.get(READ_MAX.toSeconds(), TimeUnit.SECONDS);
    }

    // settings

    private void cluster() throws Exception {
        data.add("cluster", get(admin.describeCluster().clusterId()));
        int id = get(admin.describeCluster().nodes()).iterator().next().id();
        ConfigResource self = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id));
        data.add("settings of the broker", settings(self, ConfigSource.DYNAMIC_BROKER_CONFIG));
        data.add("settings of all brokers", settings(self, ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG));
        var groups = get(admin.listConfigResources(Set.of(ConfigResource.Type.GROUP), new ListConfigResourcesOptions())
                .all());
        for (ConfigResource group : sorted(groups, ConfigResource::name)) {
            data.add("settings of the group " + group.name(), settings(group, ConfigSource.DYNAMIC_GROUP_CONFIG));
        }
    }

    /** The settings that were changed at this level. Defaults are left out, because a later version may change them. */
    private Map<String, String> settings(ConfigResource resource, ConfigSource source) throws Exception {
        var described = admin.describeConfigs(List.of(resource), new DescribeConfigsOptions().includeSynonyms(true));
        Map<String, String> settings = new TreeMap<>();
        for (ConfigEntry entry : get(described.all()).get(resource).entries()) {
            entry.synonyms().stream()
                    .filter(each -> each.source() == source)
                    .forEach(each -> settings.put(entry.name(), each.value()));
        }
        return settings;
    }

    private void access() throws Exception {
        AccessSettings settings = AccessSettings.read(admin);
        settings.users().forEach(user -> data.add("user " + user, "exists"));
        for (AclBinding acl : settings.acls()) {
            ResourcePattern pattern = acl.pattern();
            data.add(
                    "ACL for " + acl.entry().principal(),
                    acl.entry().permissionType() + " " + acl.entry().operation() + " from "
                            + acl.entry().host() + " to " + pattern.resourceType() + " " + pattern.name() + " "
                            + pattern.patternType());
        }
        settings.quotas().forEach((entity, quotas) -> data.add("quotas of " + entity.entries(), new TreeMap<>(quotas)));
    }

    private static <T> List<T> sorted(Collection<T> all, Function<T, String> by) {
        return all.stream().sorted(Comparator.comparing(by)).toList();
    }

    // topics

    private void topics() throws Exception {
        Map<String, TopicDescription> topics = new TreeMap<>(
                get(admin.describeTopics(get(admin.listTopics().names())).allTopicNames()));
        List<TopicPartition> partitions = new ArrayList<>();
        for (TopicDescription topic : topics.values()) {
            data.add(
                    "topic " + topic.name(),
                    "id " + topic.topicId() + ", partitions "
                            + topic.partitions().size() + ", settings "
                            + settings(
                                    new ConfigResource(ConfigResource.Type.TOPIC, topic.name()),
                                    ConfigSource.DYNAMIC_TOPIC_CONFIG));
            IntStream.range(0, topic.partitions().size())
                    .forEach(number -> partitions.add(new TopicPartition(topic.name(), number)));
        }
        offsets(partitions);
        producers(partitions);
        records(partitions);
        get(admin.listPartitionReassignments().reassignments())
                .forEach((partition, move) -> data.add(
                        "move of " + partition, "from " + move.removingReplicas() + " to " + move.addingReplicas()));
    }

    private void offsets(List<TopicPartition> partitions) throws Exception {
        var starts =
                get(admin.listOffsets(all(partitions, OffsetSpec.earliest())).all());
        var ends = get(admin.listOffsets(all(partitions, OffsetSpec.latest())).all());
        for (TopicPartition partition : partitions) {
            data.add(
                    "offsets " + partition,
                    "start " + starts.get(partition).offset() + ", end "
                            + ends.get(partition).offset());
        }
    }

    private static Map<TopicPartition, OffsetSpec> all(List<TopicPartition> partitions, OffsetSpec spec) {
        return partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> spec));
    }

    private void producers(List<TopicPartition> partitions) throws Exception {
        var states = get(admin.describeProducers(partitions).all());
        for (TopicPartition partition : partitions) {
            for (var producer : sorted(states.get(partition).activeProducers(), each -> "" + each.producerId())) {
                data.add(
                        "producer " + producer.producerId() + " of " + partition,
                        "epoch " + producer.producerEpoch() + ", sequence " + producer.lastSequence() + ", time "
                                + producer.lastTimestamp());
            }
        }
    }

    private void records(List<TopicPartition> partitions) {
        Map<String, String> records = new TreeMap<>();
        try (Consumer<byte[], byte[]> consumer = clients.consumer(Map.of())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions, READ_MAX);
            long deadline = System.nanoTime() + READ_MAX.toNanos();
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                if (System.nanoTime() > deadline) {
                    throw new AssertionError("not all records could be read up to " + ends);
                }
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
                    String subject = "record %s-%d@%06d".formatted(record.topic(), record.partition(), record.offset());
                    records.merge(subject, text(record), (one, other) -> one + " and " + other);
                }
            }
        }
        records.forEach(data::add);
    }

    private static String text(ConsumerRecord<byte[], byte[]> record) {
        String headers = Stream.of(record.headers().toArray())
                .map(header -> text(header.key().getBytes(UTF_8)) + "=" + text(header.value()))
                .collect(Collectors.joining(", ", "[", "]"));
        return "epoch " + record.leaderEpoch().orElse(-1) + ", " + record.timestampType() + " " + record.timestamp()
                + ", key " + text(record.key()) + ", value " + text(record.value()) + ", headers " + headers;
    }

    /** Short texts as they are, anything else as its size and checksum. */
    private static String text(byte @Nullable [] bytes) {
        if (bytes == null) {
            return "null";
        }
        String text = new String(bytes, UTF_8);
        if (bytes.length <= SHOWN_BYTES_MAX
                && text.chars().noneMatch(each -> Character.isISOControl(each) || each == 0xfffd)) {
            return '"' + text + '"';
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return bytes.length + " bytes with CRC-32C " + HexFormat.of().toHexDigits((int) crc.getValue());
    }

    private boolean hasInternalTopic(String name) throws Exception {
        return get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names())
                .contains(name);
    }

    private void schemas() throws Exception {
        if (hasInternalTopic(InternalTopicNames.SCHEMAS)) {
            new RecordedDataSchemas(broker).read(data);
        }
    }

    // transactions

    private void transactions() throws Exception {
        if (hasInternalTopic(Topic.TRANSACTION_STATE_TOPIC_NAME)) {
            awaitCoordinators(
                    Topic.TRANSACTION_STATE_TOPIC_NAME,
                    id -> admin.describeTransactions(List.of(id)).all(),
                    TransactionalIdNotFoundException.class);
        }
        // Without open transactions, ids are forgotten after some time.
        var open = new ListTransactionsOptions().filterStates(Set.of(TransactionState.ONGOING));
        for (TransactionListing each :
                sorted(get(admin.listTransactions(open).all()), TransactionListing::transactionalId)) {
            String id = each.transactionalId();
            TransactionDescription transaction =
                    get(admin.describeTransactions(List.of(id)).description(id));
            data.add(
                    "transaction " + id,
                    "producer " + transaction.producerId() + ", epoch " + transaction.producerEpoch() + ", partitions "
                            + transaction.topicPartitions());
        }
        if (data.has("topic " + RecordedDataTransactions.TOPIC)) {
            clients.readAll(RecordedDataTransactions.TOPIC, Map.of("isolation.level", "read_committed"))
                    .get(0)
                    .forEach(record -> data.add("committed record at " + record.offset(), text(record.value())));
        }
    }

    // groups

    /**
     * Asks each coordinator for a key that does not exist. The client repeats this until the coordinator has loaded its
     * partition. A broker does not list the groups and transactions of partitions whose leader is not elected yet.
     */
    private void awaitCoordinators(
            String topic, Function<String, KafkaFuture<?>> describe, Class<? extends ApiException> unknownKey)
            throws Exception {
        int partitions = get(admin.describeTopics(List.of(topic)).allTopicNames())
                .get(topic)
                .partitions()
                .size();
        Set<Integer> asked = new HashSet<>();
        for (int i = 0; asked.size() < partitions; i++) {
            String unknown = "unknown-" + i;
            if (asked.add(Utils.abs(unknown.hashCode()) % partitions)) {
                assertThatThrownBy(() -> get(describe.apply(unknown))).hasCauseInstanceOf(unknownKey);
            }
        }
    }

    private void groups() throws Exception {
        awaitCoordinators(
                Topic.GROUP_METADATA_TOPIC_NAME,
                group -> admin.describeConsumerGroups(List.of(group)).all(),
                GroupIdNotFoundException.class);
        List<String> groups = new ArrayList<>();
        for (GroupListing group : sorted(get(admin.listGroups().all()), GroupListing::groupId)) {
            if (group.type().equals(Optional.of(GroupType.SHARE))) {
                RecordedDataQueue.read(admin, group.groupId(), data);
            } else {
                groups.add(group.groupId());
            }
        }
        Map<String, ConsumerGroupDescription> descriptions =
                get(admin.describeConsumerGroups(groups).all());
        for (String group : groups) {
            ConsumerGroupDescription description = descriptions.get(group);
            data.add(
                    "group " + group,
                    description.type() + ", " + description.groupState() + ", assignor "
                            + description.partitionAssignor() + ", epoch " + text(description.groupEpoch())
                            + ", assignment epoch " + text(description.targetAssignmentEpoch()));
            for (MemberDescription member : sorted(description.members(), MemberDescription::consumerId)) {
                data.add("member " + member.consumerId() + " of " + group, text(member));
            }
            for (var offset : sorted(
                    get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                            .entrySet(),
                    each -> each.getKey().toString())) {
                data.add(
                        "offset of " + group + " in " + offset.getKey(),
                        offset.getValue().offset() + ", epoch "
                                + text(offset.getValue().leaderEpoch()) + ", metadata "
                                + text(offset.getValue().metadata().getBytes(UTF_8)));
            }
        }
    }

    private static String text(MemberDescription member) {
        return "client " + member.clientId() + ", instance " + text(member.groupInstanceId()) + ", epoch "
                + text(member.memberEpoch()) + ", assigned " + text(member.assignment()) + ", to be assigned "
                + member.targetAssignment().map(RecordedDataReader::text).orElse("-");
    }

    private static String text(MemberAssignment assignment) {
        return sorted(assignment.topicPartitions(), TopicPartition::toString).toString();
    }

    private static String text(Optional<?> value) {
        return value.map(Object::toString).orElse("-");
    }

    // events

    /** Reads the events over HTTP, because Kafka's protocol does not have them. */
    private void events(long eventsMax) throws Exception {
        String events = broker.get("/api/events?limit=1000");
        for (JsonNode event : new ObjectMapper().readTree(events).get("events")) {
            long sequence = event.get("sequence").asLong();
            if (sequence <= eventsMax) {
                data.add("event " + sequence, event);
            }
        }
    }
}
