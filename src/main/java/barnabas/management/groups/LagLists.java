package barnabas.management.groups;

import barnabas.broker.ClusterView;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.group.GroupView;
import barnabas.management.groups.GroupViews.GroupOffset;
import barnabas.management.groups.GroupViews.GroupSummary;
import barnabas.management.groups.GroupViews.TopicLag;
import barnabas.management.groups.GroupsResponder.WithLags;
import barnabas.management.http.NameSearch;
import barnabas.management.http.NamedPage;
import barnabas.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;

/** Lists the groups that this broker coordinates, each with its lag in each of its topics. Thread-safe. */
final class LagLists {
    /** A page ends after about so many partitions, because a leader may have to read a record for each. */
    private static final int PARTITIONS_MAX = 5000;

    /** A group of the page. A share group has no offsets. */
    private record Listed(GroupView group, List<GroupOffset> offsets) {}

    private final ClusterView cluster;
    private final GroupCoordinators coordinators;
    private final GroupLags lags;
    private final SharesReader shares;
    private final Executor blocking;

    /** @param blocking keeps the work on thousands of groups off the threads of coordinators and sockets */
    LagLists(ClusterView cluster, GroupCoordinators coordinators, SharesReader shares, Executor blocking) {
        this.cluster = cluster;
        this.coordinators = coordinators;
        this.lags = new GroupLags(cluster);
        this.shares = shares;
        this.blocking = blocking;
    }

    /** The first {@code limit} wanted groups after the name {@code after}, or fewer if they have many partitions. */
    CompletionStage<GroupViews.Groups> page(int limit, String after, WithLags wanted) {
        NameSearch search = new NameSearch(wanted.contains());
        return coordinators
                .views()
                .thenComposeAsync(
                        views -> {
                            List<GroupView> found = views.groups().stream()
                                    .filter(group -> search.test(group.id()))
                                    .filter(group -> wanted.topic() == null || reads(group, wanted.topic()))
                                    .toList();
                            return measure(
                                    NamedPage.of(found, GroupView::id, limit, after),
                                    topic -> wanted.topic() == null
                                            || wanted.topic().equals(topic),
                                    views.error() != Errors.NONE);
                        },
                        blocking);
    }

    /** Whether the group has a position in the topic, or a member that is assigned to it. */
    private boolean reads(GroupView group, String name) {
        TopicImage topic = cluster.image().topic(name);
        return topic != null
                && (group.offsets().keySet().stream().anyMatch(at -> at.topic().equals(name))
                        || group.shares().keySet().stream()
                                .anyMatch(at -> at.topicId().equals(topic.id()))
                        || GroupLags.assignedTopics(GroupsReader.view(group)).contains(name));
    }

    private CompletionStage<GroupViews.Groups> measure(
            NamedPage<GroupView> page, Predicate<String> counts, boolean incomplete) {
        List<Listed> listed = withinLimit(page.items(), counts);
        String next = listed.size() == page.items().size()
                ? page.next()
                : listed.getLast().group().id();
        return lags.withLags(
                        listed.stream().flatMap(each -> each.offsets().stream()).toList())
                .thenCombineAsync(
                        shares.all(listed.stream().map(Listed::group).toList()),
                        (measured, ofShares) ->
                                new GroupViews.Groups(summaries(listed, measured, ofShares, counts), incomplete, next),
                        blocking);
    }

    private List<Listed> withinLimit(List<GroupView> groups, Predicate<String> counts) {
        List<Listed> listed = new ArrayList<>();
        int partitions = 0;
        for (GroupView group : groups) {
            if (partitions >= PARTITIONS_MAX) {
                break;
            }
            List<GroupOffset> offsets = group.isShare()
                    ? List.of()
                    : lags.withUncommitted(GroupsReader.view(group)).stream()
                            .filter(offset -> counts.test(offset.topic()))
                            .toList();
            listed.add(new Listed(group, offsets));
            partitions += offsets.size() + group.shares().size();
        }
        return listed;
    }

    /** @param measured the offsets of all listed groups, in their order */
    private static List<GroupSummary> summaries(
            List<Listed> listed,
            List<GroupOffset> measured,
            Map<String, GroupViews.Share> shares,
            Predicate<String> counts) {
        List<GroupSummary> summaries = new ArrayList<>();
        int first = 0;
        for (Listed each : listed) {
            List<TopicLag> ofPartitions = new ArrayList<>();
            measured.subList(first, first + each.offsets().size())
                    .forEach(offset ->
                            ofPartitions.add(new TopicLag(offset.topic(), offset.lagRecords(), offset.lagSeconds())));
            first += each.offsets().size();
            GroupViews.Share share = shares.get(each.group().id());
            if (share != null) {
                share.partitions().stream()
                        .filter(partition -> counts.test(partition.topic()))
                        .forEach(partition -> ofPartitions.add(
                                new TopicLag(partition.topic(), partition.lagRecords(), partition.oldestSeconds())));
            }
            Map<String, TopicLag> byTopic = new TreeMap<>();
            ofPartitions.forEach(lag -> byTopic.merge(lag.topic(), lag, TopicLag::plus));
            summaries.add(GroupsReader.summary(each.group()).withLags(List.copyOf(byTopic.values())));
        }
        return summaries;
    }
}
