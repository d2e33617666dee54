package barnabas.management.metrics;

import barnabas.management.mirrors.LocalMirrors;
import barnabas.management.mirrors.MirrorViews;
import barnabas.management.mirrors.MirrorViews.MirrorPartition;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Metrics on mirrors (rule Y24). Only leaders report on a partition, and only the controller on the groups. */
final class MirrorMetrics {
    private static final String MIRROR = "mirror";
    private static final String TOPIC = "topic";

    private MirrorMetrics() {}

    static void add(Families families, LocalMirrors.Part part) {
        part.led().stream()
                .collect(Collectors.groupingBy(MirrorPartition::topic))
                .forEach((topic, led) -> addTopic(families, Labels.of(MIRROR, part.mirror(), TOPIC, topic), led));
        part.bytesByTopic()
                .forEach((topic, bytes) -> families.counter(
                        "barnabas_mirror_bytes",
                        "Bytes fetched from the source.",
                        bytes,
                        MIRROR,
                        part.mirror(),
                        TOPIC,
                        topic));
        if (part.groupsAgeSeconds() != null) {
            families.gauge(
                    "barnabas_mirror_groups_age_seconds",
                    "Time since the offsets of all groups were last copied.",
                    part.groupsAgeSeconds(),
                    MIRROR,
                    part.mirror());
        }
    }

    private static void addTopic(Families families, Labels labels, List<MirrorPartition> led) {
        for (String state : MirrorViews.STATES) {
            families.gauge(
                    "barnabas_mirror_partitions",
                    "Partitions of a mirror that this broker leads.",
                    led.stream().filter(each -> each.state().equals(state)).count(),
                    labels.add("state", state));
        }
        // A sum that leaves out a partition would show what is unknown as zero.
        if (led.stream().allMatch(each -> each.lagSeconds() != null)) {
            families.gauge(
                    "barnabas_mirror_lag_seconds",
                    "A forced promotion would lose the records of this time, in the partition that is furthest behind.",
                    led.stream()
                            .map(MirrorPartition::lagSeconds)
                            .filter(Objects::nonNull)
                            .mapToDouble(Double::doubleValue)
                            .max()
                            .orElseThrow(),
                    labels);
        }
        List<MirrorViews.LastLag> lags = led.stream()
                .map(MirrorPartition::lastKnown)
                .filter(Objects::nonNull)
                .toList();
        if (lags.size() == led.size()) {
            addLastLags(
                    families,
                    labels,
                    lags,
                    Set.of(MirrorViews.PROMOTING, MirrorViews.PROMOTED)
                            .contains(led.getFirst().state()));
        }
    }

    private static void addLastLags(
            Families families, Labels labels, List<MirrorViews.LastLag> lags, boolean isPromoted) {
        long offsets = lags.stream().mapToLong(MirrorViews.LastLag::offsets).sum();
        if (isPromoted) {
            families.gauge(
                    "barnabas_mirror_lost_offsets",
                    "Offsets that the source was last seen to have, and that were not copied before the promotion.",
                    offsets,
                    labels);
            return;
        }
        families.gauge(
                "barnabas_mirror_lag_offsets",
                "Offsets that the source had when it was last seen, and that are not copied.",
                offsets,
                labels);
        families.gauge(
                "barnabas_mirror_source_age_seconds",
                "Time since the source's end was last seen, in the partition where that is longest ago.",
                lags.stream().mapToDouble(MirrorViews.LastLag::ageSeconds).max().orElseThrow(),
                labels);
    }
}
