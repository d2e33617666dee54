package barnabas.controller;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MirrorImage;
import java.util.List;
import java.util.stream.Stream;

/** Describes the controller's changes of mirrors as events. */
final class MirrorEvents {
    private static final String REQUESTED = "requested by an operator";

    private MirrorEvents() {}

    static List<Event> of(List<MetadataRecord> records, MetadataImage before, long nowMs) {
        return records.stream().flatMap(record -> of(record, before, nowMs)).toList();
    }

    private static Stream<Event> of(MetadataRecord record, MetadataImage before, long nowMs) {
        if (record instanceof MetadataRecord.MirrorSet set) {
            MirrorImage mirror = set.mirror();
            EventKind kind =
                    before.mirrors().containsKey(mirror.name()) ? EventKind.CONFIG_CHANGED : EventKind.MIRROR_CREATED;
            // A promotion has an event for each topic.
            return mirror.promoted()
                    ? Stream.empty()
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
                    .map(topic -> Event.of(EventKind.MIRROR_PROMOTED, nowMs, REQUESTED)
                            .at(MetadataEvents.name(before, topic)));
        }
        return Stream.ofNullable(MetadataEvents.change(record, before, "copied by a mirror", nowMs));
    }
}
