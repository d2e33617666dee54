package barnabas.management.metrics;

import barnabas.management.mirrors.LocalMirrors;
import barnabas.management.mirrors.MirrorViews;
import barnabas.management.mirrors.MirrorViews.MirrorPartition;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.Objects;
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
        led.stream()
                .map(MirrorPartition::lagSeconds)
                .filter(Objects::nonNull)
                .max(Double::compare)
                .ifPresent(seconds -> families.gauge(
                        "barnabas_mirror_lag_seconds",
                        "A forced promotion would lose the records of this time, in the partition that is furthest behind.",
                        seconds,
                        labels));
        led.stream()
                .map(MirrorPartition::lag)
                .filter(Objects::nonNull)
                .reduce(Long::sum)
                .ifPresent(offsets -> families.gauge(
                        "barnabas_mirror_lag_offsets",
                        "Offsets that the source had at its last response, and that are not copied.",
                        offsets,
                        labels));
    }
}
