package barnabas.tier;

import barnabas.model.BrokerId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The store as one broker sees it.
 *
 * @param store where it is; null if the broker has none
 * @param failure why requests fail; null while they succeed
 * @param notSharedWith the brokers that are online, and have left no mark in this store (rule U24)
 * @param unknownTopics folders of topics that neither exist nor are marked as deleted. Only the controller has any
 * @param traffic by topic
 */
public record StoreHealth(
        @Nullable String store,
        @Nullable String failure,
        List<BrokerId> notSharedWith,
        List<String> unknownTopics,
        Map<String, StoreTraffic> traffic) {}
