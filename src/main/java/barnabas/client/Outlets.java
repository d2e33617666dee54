package barnabas.client;

import barnabas.client.PartitionFeed.Fetched;
import org.jspecify.annotations.Nullable;

/** The stages that emit the records of a source: one for all partitions, or one for each. */
sealed interface Outlets {
    /** The inbox of the stage that the application has materialized. */
    Inbox<?> main();

    /** Where the records of a new feed go. */
    Inbox<Fetched> inboxOfNewFeed();

    void opened(PartitionFeed feed);

    /** The feed is closed. A stage that emits nothing else completes, or fails if there is a failure. */
    void closed(PartitionFeed feed, @Nullable Throwable failure);

    default void end(@Nullable Throwable failure) {
        main().end(failure);
    }

    /** One stage emits the chunks of all partitions, in the order in which they were fetched. */
    record Merged(Inbox<Fetched> main) implements Outlets {
        @Override
        public Inbox<Fetched> inboxOfNewFeed() {
            return main;
        }

        @Override
        public void opened(PartitionFeed feed) {}

        @Override
        public void closed(PartitionFeed feed, @Nullable Throwable failure) {}
    }

    /** The main stage emits a source for each feed. */
    record Partitioned(Inbox<PartitionFeed> main) implements Outlets {
        @Override
        public Inbox<Fetched> inboxOfNewFeed() {
            return new Inbox<>();
        }

        @Override
        public void opened(PartitionFeed feed) {
            main.add(feed);
        }

        @Override
        public void closed(PartitionFeed feed, @Nullable Throwable failure) {
            main.removeIf(offered -> offered == feed);
            feed.inbox().end(failure);
        }
    }
}
