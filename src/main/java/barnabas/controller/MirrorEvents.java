package barnabas.controller;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MirrorImage;
import barnabas.metadata.Promotion;
import barnabas.metadata.Shortfall;
import barnabas.metadata.StoredAccount;
import barnabas.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Describes the controller's changes of mirrors as events. */
final class MirrorEvents {
    private static final String REQUESTED = "requested by an operator";

    private MirrorEvents() {}

    static List<Event> of(List<MetadataRecord> records, MetadataImage before, long nowMs) {
        List<Event> events = new ArrayList<>();
        MetadataImage image = before;
        for (MetadataRecord record : records) {
            of(record, image, nowMs).forEach(events::add);
            image = record instanceof MetadataRecord.PromotionNoted ? image.replay(record) : image;
        }
        return events;
    }

    private static Stream<Event> of(MetadataRecord record, MetadataImage before, long nowMs) {
        if (record instanceof MetadataRecord.MirrorSet set) {
            MirrorImage mirror = set.mirror();
            EventKind kind =
                    before.mirrors().containsKey(mirror.name()) ? EventKind.CONFIG_CHANGED : EventKind.MIRROR_CREATED;
            return mirror.promoted()
                    ? ofMissingTopics(mirror, before, nowMs)
                    : Stream.of(Event.of(kind, nowMs, REQUESTED)
                            .with("mirror", mirror.name())
                            .with("source", mirror.sourceClusterId()));
        }
        if (record instanceof MetadataRecord.MirrorDeleted deleted) {
            return Stream.of(
                    Event.of(EventKind.MIRROR_DELETED, nowMs, REQUESTED).with("mirror", deleted.name()));
        }
        if (record instanceof MetadataRecord.CopyStopped stopped) {
            return Stream.of(Event.of(EventKind.MIRROR_STOPPED, nowMs, stopped.reason())
                    .at(MetadataEvents.name(before, stopped.topicId()), stopped.partition()));
        }
        if (record instanceof MetadataRecord.TopicsPromoted promoted) {
            return promoted.topicIds().stream()
                    .map(before::topic)
                    .filter(Objects::nonNull)
                    .map(topic -> ofPromotion(topic, before, nowMs));
        }
        return Stream.ofNullable(MetadataEvents.change(record, before, "copied by a mirror", nowMs));
    }

    private static Event ofPromotion(TopicImage topic, MetadataImage image, long nowMs) {
        String mirror = Objects.requireNonNull(topic.origin()).mirror();
        StoredAccount account = image.account(mirror);
        Promotion promotion = account.promotions().get(topic.id());
        if (promotion == null) {
            return Event.of(EventKind.MIRROR_PROMOTED, nowMs, REQUESTED).at(topic.name());
        }
        Shortfall loss = Shortfall.of(account.positions(topic));
        return Event.of(EventKind.MIRROR_PROMOTED, nowMs, loss.after(promotion))
                .at(topic.name())
                .with("mirror", mirror)
                .with("forced", promotion.forced())
                .with("lastLag", loss.hasOffsets() ? loss.offsets() : "unknown");
    }

    /** Each topic that is here has had an event of its own. */
    private static Stream<Event> ofMissingTopics(MirrorImage mirror, MetadataImage image, long nowMs) {
        return image.account(mirror.name()).notCopied().topics().stream()
                .filter(problem -> problem.kind().preventsCopy())
                .map(problem -> Event.of(EventKind.MIRROR_TOPIC_MISSED, nowMs, problem.reason())
                        .at(problem.topic())
                        .with("mirror", mirror.name()));
    }
}
