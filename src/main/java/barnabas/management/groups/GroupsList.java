package barnabas.management.groups;

import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;

import akka.http.javadsl.model.HttpRequest;
import barnabas.management.groups.GroupViews.GroupSummary;
import barnabas.management.groups.GroupsResponder.WithLags;
import barnabas.management.http.ListOrder;
import barnabas.management.http.NameSearch;
import barnabas.management.http.NamedPage;
import barnabas.management.http.Parameters;
import barnabas.management.http.Refusal;
import barnabas.management.http.RequestLimits;
import barnabas.management.http.VisibleList;
import barnabas.management.http.Visitor;
import barnabas.model.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One request for {@code /api/groups}: the groups that its visitor may see, found and sorted as it asks. */
final class GroupsList {
    /** An order needs all groups. If reading them takes longer, the list is sorted as far as it was read. */
    private static final Duration SORTED_WITHIN = Duration.ofSeconds(10);

    private static final Map<String, Comparator<GroupSummary>> COLUMNS = Map.of(
            "name", Comparator.comparing(GroupSummary::name),
            "type", Comparator.comparing(GroupSummary::type),
            "state", Comparator.comparing(GroupSummary::state),
            "members", Comparator.comparingInt(GroupSummary::members),
            "lagRecords", ListOrder.byNumber(GroupSummary::lagRecords),
            "lagSeconds", ListOrder.byNumber(GroupSummary::lagSeconds));

    private final Map<String, String> parameters;
    private final Visitor visitor;
    private final VisibleList<GroupSummary> visible;
    private final long untilNanos = System.nanoTime() + SORTED_WITHIN.toNanos();

    /** Throws a {@link Refusal} if the request is wrong, or not allowed. */
    GroupsList(ClusterGroups groups, int featureLevel, HttpRequest request) {
        this.parameters = Parameters.of(request);
        this.visitor = Visitor.of(request);
        String topic = parameters.get("topic");
        if (topic != null) {
            Visitor.require(request, DESCRIBE, TOPIC, topic);
            Refusal.requireLevel(featureLevel, FeatureLevel.LAG_LISTS_AND_EMPTYING);
        }
        NameSearch search = NameSearch.of(parameters);
        boolean needsLags = Parameters.isTrue(parameters, "lag")
                || topic != null
                || parameters.getOrDefault("sort", "").matches("-?lag.*");
        WithLags withLags = needsLags && featureLevel >= FeatureLevel.LAG_LISTS_AND_EMPTYING
                ? new WithLags(search.text(), topic)
                : null;
        this.visible = new VisibleList<>(
                (limit, after) -> groups.groups(limit, after, withLags),
                GroupSummary::name,
                search.and(name -> visitor.mayDescribe(GROUP, name)));
    }

    CompletionStage<GroupViews.Groups> read() {
        int limit = RequestLimits.pageSize(parameters);
        return ListOrder.of(parameters, COLUMNS)
                .map(order -> all(new ArrayList<>(), false, "")
                        .thenApply(all -> order.page(all.items(), all.incomplete(), parameters)))
                .orElseGet(() -> page(limit, parameters.getOrDefault("after", "")))
                .thenApply(page -> new GroupViews.Groups(page.items(), page.incomplete(), page.next()));
    }

    private CompletionStage<NamedPage<GroupSummary>> all(
            List<GroupSummary> found, boolean wasIncomplete, String after) {
        return page(RequestLimits.PAGE_MAX, after).thenCompose(page -> {
            found.addAll(page.items());
            boolean incomplete = wasIncomplete || page.incomplete();
            return page.next() == null || System.nanoTime() - untilNanos > 0
                    ? CompletableFuture.completedFuture(new NamedPage<>(found, incomplete || page.next() != null, null))
                    : all(found, incomplete, page.next());
        });
    }

    private CompletionStage<NamedPage<GroupSummary>> page(int limit, String after) {
        return visible.page(limit, after)
                .thenApply(page -> new NamedPage<>(
                        page.items().stream()
                                .map(group -> VisibleGroup.of(visitor, group))
                                .toList(),
                        page.incomplete(),
                        page.next()));
    }
}
