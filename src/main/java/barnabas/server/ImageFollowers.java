package barnabas.server;

import akka.actor.typed.ActorRef;
import barnabas.broker.BrokerEntity;
import barnabas.broker.CoordinatorStarts;
import barnabas.broker.MetadataCache;
import barnabas.controller.Controller;
import barnabas.controller.MetadataReplayer;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.TopicImage;
import barnabas.metrics.Meters;
import barnabas.replication.ReplicationLinks;
import barnabas.tier.StoreUpkeep;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Passes each newer metadata image on to the parts of this broker that depend on it. Only the replayer calls this.
 *
 * @param applied receives the offset up to which the cache is current
 * @param broker this broker's entity; null while it is not running
 */
record ImageFollowers(
        MetadataCache cache,
        LongConsumer applied,
        Meters meters,
        GroupCoordinators coordinators,
        TransactionCoordinators transactions,
        Supplier<@Nullable ActorRef<BrokerEntity.Command>> broker,
        ActorRef<Controller.Command> controller,
        ActorRef<CoordinatorStarts.Command> coordinatorStarts,
        FeatureLevelRecorder featureLevel,
        RunTimeSettings runTimeSettings,
        OfflineDeletions offline,
        RegisteredBrokers registered,
        StoreUpkeep storeUpkeep,
        ReplicationLinks links)
        implements MetadataReplayer.Listener {
    @Override
    public void applied(MetadataImage image, List<MetadataRecord> records, long reached) {
        MetadataImage before = cache.image();
        cache.markPartitionsAdded(records.stream()
                .filter(MetadataRecord.PartitionsAdded.class::isInstance)
                .map(record -> ((MetadataRecord.PartitionsAdded) record).topicId())
                .toList());
        cache.publish(
                image,
                records.stream()
                        .filter(MetadataRecord.TopicCreated.class::isInstance)
                        .map(record -> ((MetadataRecord.TopicCreated) record).id())
                        .toList());
        featureLevel.onLevel(image.featureLevel());
        if (image.featureLevel() > before.featureLevel()) {
            coordinators.featureLevelRaised();
        }
        runTimeSettings.apply(image);
        applied.accept(reached);
        List<Uuid> deletedByRecord = records.stream()
                .filter(MetadataRecord.TopicDeleted.class::isInstance)
                .map(record -> ((MetadataRecord.TopicDeleted) record).topicId())
                .toList();
        // The store may have the last copy of a topic that is only missing, as after a forced recovery (rule U19).
        deletedByRecord.forEach(topic -> storeUpkeep.topicDeleted(topic, before.topic(topic)));
        List<Uuid> deleted = Stream.concat(deletedByRecord.stream(), offline.deletionsProvenBy(image).stream())
                .distinct()
                .toList();
        tellBroker(image, deleted);
        if (!deleted.isEmpty()) {
            meters.retainTopics(image.topics().keySet());
        }
        deleted.forEach(coordinators::topicDeleted);
        for (Uuid topic : deleted) {
            TopicImage known = before.topic(topic);
            if (known != null) {
                transactions.topicDeleted(known.name());
            }
        }
        deleted.forEach(links::topicDeleted);
        registered.onImage(image);
        controller.tell(new Controller.Applied(image, reached));
        coordinatorStarts.tell(new CoordinatorStarts.ImageChanged(image));
    }

    private void tellBroker(MetadataImage image, List<Uuid> deleted) {
        ActorRef<BrokerEntity.Command> entity = broker.get();
        if (entity != null) {
            entity.tell(new BrokerEntity.ImageChanged(image));
            deleted.forEach(topic -> entity.tell(new BrokerEntity.TopicDeleted(topic)));
        }
    }

    @Override
    public void snapshotDue() {
        controller.tell(new Controller.SnapshotDue());
    }
}
