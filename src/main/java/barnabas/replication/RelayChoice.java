package barnabas.replication;

import barnabas.model.BrokerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the brokers that are asked to relay the leaders of those without a link. Each relay sends whole lists, so two
 * are asked for each missing broker. If neither relays it, more and more are asked, until one does. Not thread-safe.
 */
final class RelayChoice {

    /** How many brokers are asked at first. The second one is there at once if the first one fails. */
    static final int RELAYS = 2;

    /** How long a first link may take. A broker that starts misses all others for a moment. */
    static final long FIRST_LINK_MS = 1000;

    /** After this time without a relay, {@link #GROWTH} times as many brokers are asked. */
    static final long ANSWER_MS = 500;

    private static final int GROWTH = 4;

    /** The search for relays of one missing broker. */
    private static final class Search {
        private final long beginMs;
        private List<BrokerId> asked = new ArrayList<>();
        private int wanted = RELAYS;
        private long growMs;

        Search(long beginMs) {
            this.beginMs = beginMs;
        }
    }

    private final BrokerId self;
    private final BiPredicate<BrokerId, BrokerId> relays;
    private final Set<BrokerId> linkedBefore = new HashSet<>();
    private final Map<BrokerId, Search> searches = new HashMap<>();

    /** @param relays whether the first broker relays the leaders of the second one */
    RelayChoice(BrokerId self, BiPredicate<BrokerId, BrokerId> relays) {
        this.self = self;
        this.relays = relays;
    }

    /** For each broker that is asked, the missing ones that it is asked for. */
    Map<BrokerId, Set<BrokerId>> choose(Set<BrokerId> connected, Set<BrokerId> missing, long nowMs) {
        linkedBefore.addAll(connected);
        searches.keySet().retainAll(missing);
        Map<BrokerId, Set<BrokerId>> requests = new HashMap<>();
        for (BrokerId origin : missing) {
            Search search = searches.computeIfAbsent(
                    origin, id -> new Search(linkedBefore.contains(id) ? nowMs : nowMs + FIRST_LINK_MS));
            if (nowMs >= search.beginMs) {
                advance(search, origin, connected, nowMs);
                search.asked.forEach(via ->
                        requests.computeIfAbsent(via, id -> new HashSet<>()).add(origin));
            }
        }
        return requests;
    }

    private void advance(Search search, BrokerId origin, Set<BrokerId> connected, long nowMs) {
        search.asked.retainAll(connected);
        List<BrokerId> relaying =
                search.asked.stream().filter(via -> relays.test(via, origin)).toList();
        if (!relaying.isEmpty() || search.asked.isEmpty()) {
            search.wanted = RELAYS;
            search.growMs = nowMs + ANSWER_MS;
            search.asked = Stream.concat(relaying.stream(), search.asked.stream())
                    .distinct()
                    .limit(RELAYS)
                    .collect(Collectors.toCollection(ArrayList::new));
        } else if (nowMs >= search.growMs && search.wanted < connected.size()) {
            search.wanted *= GROWTH;
            search.growMs = nowMs + ANSWER_MS;
        }
        if (search.asked.size() < Math.min(search.wanted, connected.size())) {
            List<BrokerId> others = new ArrayList<>(new TreeSet<>(connected));
            // Each pair of brokers begins elsewhere, so that no broker relays for all.
            Collections.rotate(others, self.value() + origin.value());
            others.removeAll(search.asked);
            search.asked.addAll(others.subList(0, Math.min(others.size(), search.wanted - search.asked.size())));
        }
    }
}
