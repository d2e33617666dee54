package barnabas.client;

import akka.actor.ClassicActorSystemProvider;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings of a {@link Committer}. Immutable: every {@code with} method returns a changed copy. The defaults are in
 * {@code reference.conf}, under {@code barnabas.client.committer}.
 *
 * @param maxBatch offsets in a batch; a full batch is committed at once
 * @param maxInterval how long an offset waits at most until its batch is committed
 * @param parallelism number of commits that may be in progress at the same time
 * @param delivery whether the stream waits for the brokers' responses
 * @param when whether an offset waits for the next one of its partition
 */
public record CommitterSettings(
        long maxBatch, Duration maxInterval, int parallelism, CommitDelivery delivery, CommitWhen when) {
    /** When a commit counts as done. */
    public enum CommitDelivery implements barnabas.client.CommitDelivery {
        /** When the broker has acknowledged the commit. If it fails, the stream fails. */
        WAIT_FOR_ACK,
        /** When the commit is sent. If it fails, the client only logs a warning. */
        SEND_AND_FORGET
    }

    private static final SortedMap<String, CommitDelivery> DELIVERIES = new TreeMap<>(Map.of(
            "WaitForAck", CommitDelivery.WAIT_FOR_ACK,
            "SendAndForget", CommitDelivery.SEND_AND_FORGET));

    private static final SortedMap<String, CommitWhen> WHENS = new TreeMap<>(Map.of(
            "OffsetFirstObserved", CommitWhen.OFFSET_FIRST_OBSERVED,
            "NextOffsetObserved", CommitWhen.NEXT_OFFSET_OBSERVED));

    /** Where the defaults are. */
    public static String configPath() {
        return "barnabas.client.committer";
    }

    /** Reads {@code barnabas.client.committer} in the system's configuration. */
    public static CommitterSettings create(ClassicActorSystemProvider system) {
        return create(system.classicSystem().settings().config().getConfig(configPath()));
    }

    /**
     * Reads a section like {@code barnabas.client.committer}. Missing keys come from {@code ConfigFactory.load()}.
     *
     * @throws ConfigException if a setting is invalid
     */
    public static CommitterSettings create(Config section) {
        // A program that builds its own configuration may have an application.conf that does not load by itself.
        boolean complete =
                Defaults.reference(configPath()).root().keySet().stream().allMatch(section::hasPath);
        Config config = complete ? section : section.withFallback(Defaults.loaded(configPath()));
        return new CommitterSettings(
                config.getLong("max-batch"),
                config.getDuration("max-interval"),
                config.getInt("parallelism"),
                chosen(config, "delivery", DELIVERIES),
                chosen(config, "when", WHENS));
    }

    private static <T> T chosen(Config config, String path, Map<String, T> choices) {
        T chosen = choices.get(config.getString(path));
        if (chosen == null) {
            throw new ConfigException.BadValue(
                    config.getValue(path).origin(),
                    path,
                    "'" + config.getString(path) + "' must be one of " + String.join(", ", choices.keySet()));
        }
        return chosen;
    }

    public CommitterSettings withMaxBatch(long newMaxBatch) {
        return new CommitterSettings(newMaxBatch, maxInterval, parallelism, delivery, when);
    }

    public CommitterSettings withMaxInterval(Duration newMaxInterval) {
        return new CommitterSettings(maxBatch, newMaxInterval, parallelism, delivery, when);
    }

    public CommitterSettings withParallelism(int newParallelism) {
        return new CommitterSettings(maxBatch, maxInterval, newParallelism, delivery, when);
    }

    public CommitterSettings withDelivery(CommitDelivery newDelivery) {
        return new CommitterSettings(maxBatch, maxInterval, parallelism, newDelivery, when);
    }

    public CommitterSettings withDelivery(barnabas.client.CommitDelivery newDelivery) {
        return withDelivery((CommitDelivery) newDelivery);
    }

    public CommitterSettings withCommitWhen(CommitWhen newWhen) {
        return new CommitterSettings(maxBatch, maxInterval, parallelism, delivery, newWhen);
    }
}
