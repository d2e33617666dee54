package barnabas.management;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import barnabas.access.Acl;
import barnabas.access.Acls;
import barnabas.access.Authorizer;
import barnabas.access.CertificateNames;
import barnabas.access.Credentials;
import barnabas.access.KnownUsers;
import barnabas.access.Permissions.Wanted;
import barnabas.access.Users;
import barnabas.access.oauth.BearerTokens;
import barnabas.access.oauth.OAuthRules;
import barnabas.access.oauth.SigningKeys;
import barnabas.broker.transaction.MemoryCoordinator;
import barnabas.broker.transaction.MemoryTransactions;
import barnabas.coordinator.Origin;
import barnabas.events.EventLog;
import barnabas.group.GroupRequest;
import barnabas.group.GroupSettings;
import barnabas.management.access.Access;
import barnabas.management.access.Visitors;
import barnabas.management.events.EventResponder;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.Secret;
import barnabas.model.TopicPartition;
import barnabas.partition.MemoryReplica;
import barnabas.transaction.TransactionRequest;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.awaitility.Awaitility;

/**
 * A single broker with coordinators, events and a management port that checks ACLs. The test changes users and ACLs
 * while it runs. Root is a super user.
 */
public final class SecuredNode implements AutoCloseable {
    static final String ANNA = TestNode.basic("anna:pears");
    static final String ROOT = TestNode.basic("root:pears");

    private static final BrokerId ONE = new BrokerId(1);
    private static final Secret PEARS = credential("pears");

    public final TestNode node = new TestNode("");
    public final SigningKeys provider = new SigningKeys();
    final List<Wanted> denied = new CopyOnWriteArrayList<>();
    final EventLog events;
    final ManagementServer server;
    public volatile Users users = Users.NONE;
    volatile Acls acls = Acls.NONE;

    private final PartitionId offsets;

    public SecuredNode(Path folder) throws Exception {
        this(folder, Authorizer.Mode.ON);
    }

    SecuredNode(Path folder, Authorizer.Mode mode) throws Exception {
        reset();
        node.metadata.publish(
                node.metadata.image().replay(new BrokerRegistered(ONE, 1, new Uuid(0, 1), "127.0.0.1", 9092, null)));
        offsets = create("__consumer_offsets", Map.of());
        spawn(MemoryCoordinator.create(offsets, GroupSettings.DEFAULTS, node.running, node.metadata, node.replicas));
        spawn(MemoryTransactions.create(
                create("__transaction_state", Map.of()),
                node.running,
                node.replicas,
                (partition, request, holdsLease) -> CompletableFuture.completedFuture(Errors.NONE),
                node.meters.transactions()));
        events = EventLog.open(folder.resolve("events"), 1, 1 << 20, InstantSource.system());
        ActorRef<EventResponder.Command> responder = spawn(EventResponder.create(events::find, Runnable::run));
        node.responds(ONE, EventResponder.NAME, responder);
        Path keys = Files.writeString(folder.resolve("keys.json"), provider.jwks());
        node.visitors = new Visitors(
                new KnownUsers(Users.NONE, () -> users),
                new Authorizer(
                        mode,
                        Set.of("User:root"),
                        false,
                        () -> acls,
                        (client, request, wanted, because, refused) -> denied.add(wanted)),
                CertificateNames.DEFAULT,
                null,
                node.refusals::add,
                BearerTokens.of(new OAuthRules(
                        keys.toUri(), SigningKeys.ISSUER, SigningKeys.AUDIENCE, List.of("ES256"), "sub")),
                () -> false);
        server = node.start(new Access("admin", "no one knows", true), 0);
    }

    public static Secret credential(String password) {
        return Credentials.write(Credentials.create(ScramMechanism.SCRAM_SHA_256, password));
    }

    private <T> ActorRef<T> spawn(Behavior<T> behavior) {
        return node.system.systemActorOf(behavior, "test-" + System.nanoTime(), Props.empty());
    }

    /** Anna and Root exist, and there is no ACL. */
    void reset() {
        users = Users.NONE
                .with("anna", ScramMechanism.SCRAM_SHA_256, PEARS)
                .with("root", ScramMechanism.SCRAM_SHA_256, PEARS);
        acls = Acls.NONE;
    }

    /** Allows Anna an operation on a resource. */
    public void allow(AclOperation operation, ResourceType type, String name) {
        acls = acls.with(
                new Acl(type, PatternType.LITERAL, name, "User:anna", "*", operation, AclPermissionType.ALLOW));
    }

    /** Creates a topic with one empty partition. */
    public void topic(String name, Map<String, String> configs) {
        PartitionId partition = create(name, configs);
        node.replicas.opened(new MemoryReplica(new TopicPartition(name, 0), partition.topicId()));
    }

    private PartitionId create(String name, Map<String, String> configs) {
        PartitionId partition = new PartitionId(name, 0, Uuid.randomUuid());
        node.metadata.publish(node.metadata
                .image()
                .replay(new TopicCreated(
                        partition.topicId(),
                        name,
                        List.of(new PartitionImage(0, List.of(ONE), List.of(new Uuid(0, 1)))),
                        configs)));
        node.leaders.leads(partition, 1, 1, 1);
        return partition;
    }

    void commit(String group, String topic, long offset) {
        OffsetCommitRequestData body = new OffsetCommitRequestData().setGroupId(group);
        body.topics()
                .add(new OffsetCommitRequestTopic()
                        .setName(topic)
                        .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(offset))));
        Awaitility.with()
                .pollDelay(Duration.ZERO)
                .await("the commit is accepted")
                .until(() -> ((OffsetCommitResponseData) ask(new GroupRequest.CommitOffsets(body)))
                                .topics()
                                .get(0)
                                .partitions()
                                .get(0)
                                .errorCode()
                        == Errors.NONE.code());
    }

    Message ask(GroupRequest request) throws Exception {
        return node.coordinators
                .ask(offsets, request, new Origin((short) 9, "client", "/127.0.0.1"))
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
    }

    /** Opens a transaction in a topic. */
    void begin(String id, String topic) throws Exception {
        TransactionRequest init = new TransactionRequest.Init(
                new InitProducerIdRequestData().setTransactionalId(id).setTransactionTimeoutMs(600_000));
        InitProducerIdResponseData producer = Awaitility.with()
                .pollDelay(Duration.ZERO)
                .await("the producer is initialized")
                .until(() -> (InitProducerIdResponseData) ask(init), answer -> answer.errorCode() == 0);
        AddPartitionsToTxnRequestData add = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(id)
                .setV3AndBelowProducerId(producer.producerId())
                .setV3AndBelowProducerEpoch(producer.producerEpoch());
        add.v3AndBelowTopics().add(new AddPartitionsToTxnTopic().setName(topic).setPartitions(List.of(0)));
        ask(new TransactionRequest.AddPartitions(add));
        assertThat(get(ROOT, "/api/transactions/" + id).body()).contains(topic + "-0");
    }

    private Object ask(TransactionRequest request) throws Exception {
        return node.transactionCoordinators
                .ask(request, new Origin((short) 3, "client", "/127.0.0.1", 1))
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
    }

    HttpRequest.Builder request(String authorization, String path) {
        return TestNode.request(server, path).header("Authorization", authorization);
    }

    public HttpResponse<String> get(String authorization, String path) {
        return node.send(request(authorization, path));
    }

    HttpResponse<String> post(String authorization, String path, String body) {
        return sendJson(authorization, "POST", path, body);
    }

    HttpResponse<String> sendJson(String authorization, String method, String path, String body) {
        return node.send(request(authorization, path)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body)));
    }

    HttpResponse<InputStream> stream(String authorization, String path) {
        return node.send(request(authorization, path), BodyHandlers.ofInputStream());
    }

    @Override
    public void close() {
        node.close();
        events.close();
    }
}
