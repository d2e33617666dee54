/**
 * Akka Streams sources, flows and sinks that speak Kafka's protocol. They work with Barnabas and with Apache Kafka 4.
 *
 * <pre>{@code
 * ConsumerSettings<String, String> settings =
 *         ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
 *                 .withBootstrapServers("localhost:9092")
 *                 .withGroupId("billing");
 *
 * Consumer.DrainingControl<Done> control = Consumer.committableSource(settings, Subscriptions.topics("orders"))
 *         .mapAsync(8, message -> handle(message.record()).thenApply(done -> message.committableOffset()))
 *         .toMat(Committer.sink(CommitterSettings.create(system)), Consumer::createDrainingControl)
 *         .run(system);
 * }</pre>
 *
 * <ul>
 * <li>{@link barnabas.client.Consumer} reads records, and {@link barnabas.client.Committer} commits their offsets.
 * <li>{@link barnabas.client.Producer} writes the records of a stream, and {@link barnabas.client.SendProducer} writes
 *     single records.
 * <li>{@link barnabas.client.Transactional} processes records exactly once, from topic to topic.
 * <li>{@link barnabas.client.MetadataClient} lists topics, partitions and offsets.
 * </ul>
 *
 * <p>The names are those of Alpakka Kafka's Java DSL. To migrate a program, change its imports first. The client uses
 * neither {@code KafkaConsumer} nor {@code KafkaProducer}. The application's code may block anywhere.
 *
 * <p><b>Errors.</b> All operations fail with a {@link barnabas.client.ClientException}. It says whether to retry, to
 * give up, or that the outcome is unknown. A lost broker is no error: streams wait for it, or continue with the
 * partition's next leader. A stream fails if no broker has ever responded within {@code bootstrap-timeout}. A record
 * fails after {@code delivery.timeout.ms}, and a commit after {@code commit-timeout}.
 *
 * <p>The rest of this page describes how the client works.
 *
 * <p><b>A stage and an actor.</b> Akka fuses a stage with the application's stages, which may block it. So each source
 * and sink has a {@link barnabas.client.net.ClientActor} on the client's dispatcher, with its connections, its view of
 * the cluster and its timers. The stage only serializes or deserializes. The two share a few thread-safe objects, which
 * the actor can act on without waiting for the stage:
 *
 * <ul>
 * <li>{@code SourceActor} puts fetched chunks into an {@code Inbox}. {@code PartitionFeed} says what was emitted.
 * <li>{@code OffsetCollector} holds a committer's offsets, which the source's actor or a timer can commit.
 * <li>{@code EnvelopeWriter} takes serialized envelopes. Each {@code Slot} says when it is done.
 * </ul>
 *
 * <p>The actor outlives its stage for a limited time, to send, commit and leave its group. Whatever else the client
 * calls of the application runs in a {@code CallbackQueue}.
 *
 * <p><b>Pure classes decide.</b> {@code net.Metadata}, {@code produce.PartitionQueue}, {@code consume.PartitionFetch}
 * and {@code consume.GroupMember} use neither sockets nor clocks. {@code net.Brokers}, {@code produce.RecordSender} and
 * {@code consume.Fetcher} carry out the decisions. They run in any loop, so tests can drive them directly.
 *
 * <p><b>Producing.</b> Each serialized record enters the queue of its partition. While the partition's leader has fewer
 * than five requests in progress ({@code max.in.flight.requests.per.connection}), the client takes batches from the
 * queues and sends them. Under load, batches therefore fill by themselves, and lingering only reduces the number of
 * requests. If a batch must be sent again, the client first waits for everything else that is in flight for this
 * partition. Then it sends all such batches again, in order. An idempotent producer sends its first batch for a
 * partition alone. The stage pulls only while the records in progress take up less than {@code buffer-bytes}. This
 * slows down a stream that produces faster than the brokers write.
 *
 * <p><b>Consuming.</b> The client requests as many bytes of a partition as its buffer has room for, and nothing while
 * less than half of the buffer is free. A fetch may wait on the broker for new records. Partitions that get room
 * meanwhile use a second connection, so they need not wait. Fetched records are discarded only if their partition is
 * revoked or read from another offset.
 *
 * <p><b>Consumer groups</b> use the protocol of KIP-848. {@code consume.GroupMember} is a state machine that turns the
 * responses to heartbeats into assigned and revoked partitions. When a partition is revoked, the source stops emitting
 * its records. It waits until the emitted ones are committed, up to a time limit. Then it tells the coordinator that it
 * has released the partition.
 *
 * <p><b>Share groups</b> have the same membership. {@code consume.ShareSession} fetches and acknowledges at one leader,
 * {@code consume.HeldLocks} decides about its locks, and {@code consume.Prefetch} about the number of records.
 *
 * <p><b>Transactions</b> contain the results of records and the records' offsets. {@code transaction.TransactionCycle}
 * decides when a transaction ends. {@code TransactionWriter} gets the producer's identity, sends the records and ends
 * the transaction. The source commits the offsets, because only its membership in the group proves that it still owns
 * the partitions. If a partition is revoked, the source waits until the transaction with its records is committed.
 *
 * <p><b>TLS and SASL</b> belong to a connection. Its bytes pass Akka's TLS stage, and {@code net.Authentication}
 * authenticates the client before any other request. If the broker refuses the client, the stream fails, because
 * another attempt would fail too.
 */
@NullMarked
package barnabas.client;

import org.jspecify.annotations.NullMarked;
