package barnabas.metadata;

import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides the changes of a mirror's {@link StoredAccount} (rules Y25, Y26). One that a promotion has overtaken changes nothing.
 *
 * @param node the node's configuration file, by broker key
 */
record AccountUpdates(MetadataImage image, Map<String, String> node) {
    Decision<Outcome> decide(MirrorChange.OfAccount change) {
        Outcome level = FeatureLevelChange.require(image, FeatureLevel.MIRROR_ACCOUNTS, "The account of a mirror");
        MirrorImage mirror = image.mirrors().get(change.mirror());
        boolean isOfPromotion = change instanceof MirrorChange.NotePositions note && note.isAfterPromotion();
        if (!level.succeeded() || mirror == null || (mirror.promoted() && !isOfPromotion)) {
            return new Decision<>(List.of(), level);
        }
        return switch (change) {
            case MirrorChange.NoteContact(var name, var contact) ->
                done(new MetadataRecord.SourceContacted(name, contact));
            case MirrorChange.ListNotCopied(var name, var notCopied) ->
                done(new MetadataRecord.NotCopiedListed(name, notCopied));
            case MirrorChange.NotePositions note -> notePositions(note);
            case MirrorChange.CopyGroupSettings copy -> copyGroupSettings(copy);
        };
    }

    private static Decision<Outcome> done(MetadataRecord record) {
        return new Decision<>(List.of(record), Outcome.DONE);
    }

    private Decision<Outcome> notePositions(MirrorChange.NotePositions note) {
        TopicImage topic = image.topic(note.topicId());
        if (topic == null || topic.origin() == null || topic.isMirrored() == note.isAfterPromotion()) {
            return new Decision<>(List.of(), Outcome.DONE);
        }
        StoredAccount account = image.account(note.mirror());
        return done(new MetadataRecord.CopyPositionsSeen(
                note.mirror(),
                topic.id(),
                note.positions().stream()
                        .map(seen ->
                                account.position(topic.id(), seen.partition()).merge(seen))
                        .toList()));
    }

    /** Settings can depend on each other, so all are tried at once. But one that is refused must not hold back the others. */
    private Decision<Outcome> copyGroupSettings(MirrorChange.CopyGroupSettings copy) {
        CopiedGroupSettings settings = CopiedGroupSettings.of(image, copy.mirror(), copy.group(), copy.wanted());
        Map<String, @Nullable String> accepted = settings.changes();
        Outcome together = validate(settings, accepted);
        if (!together.succeeded()) {
            accepted = new TreeMap<>();
            for (Map.Entry<String, @Nullable String> change : settings.changes().entrySet()) {
                accepted.put(change.getKey(), change.getValue());
                if (!validate(settings, accepted).succeeded()) {
                    accepted.remove(change.getKey());
                }
            }
        }
        return new Decision<>(
                accepted.isEmpty()
                        ? List.of()
                        : List.of(
                                // BEFORE the settings, which would otherwise pass for somebody else's if the controller
                                // fails in between.
                                new MetadataRecord.GroupSettingsCopied(
                                        copy.mirror(), copy.group(), MetadataImage.merged(settings.copied(), accepted)),
                                new MetadataRecord.GroupConfigChanged(copy.group(), accepted)),
                together);
    }

    private Outcome validate(CopiedGroupSettings settings, Map<String, @Nullable String> changes) {
        return ConfigUpdates.validateGroup(image, node, MetadataImage.merged(settings.present(), changes), changes);
    }
}
