package barnabas.metadata;

import barnabas.model.BrokerId;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * What {@link ReplicaPlacer} needs to know to choose brokers for new replicas, apart from the image.
 *
 * @param alive whether a broker is online now. An offline broker gets replicas only if there are not enough others, and
 *     becomes the preferred leader only if no other broker can. Kafka does the same with fenced brokers
 * @param replicasMax how many replicas a broker may have
 * @param random decides which brokers share partitions. The same seed gives the same placement
 */
public record Placement(Predicate<BrokerId> alive, ToIntFunction<BrokerId> replicasMax, Random random) {}
