package barnabas.tier;

import barnabas.model.LeaderEpochs;
import barnabas.model.Position;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a leader knows of its partition's segments in the store (rule U3). Thread-safe. */
final class ListingCache {
    private static final Duration LISTED_EVERY = Duration.ofDays(1);

    /** A reader that misses a segment lists again, but not more often than this. */
    private static final Duration LISTED_AGAIN_AFTER = Duration.ofSeconds(5);

    /**
     * A listing, and what this leader has uploaded since.
     *
     * @param hasStart whether the folder has an object {@code start-OFFSET-EPOCH} that a restore can use
     * @param aboveLocalStart the segments of all generations that end above the local start, adopted or not
     * @param colliding what is left out of {@code log}, each with a rival (rule U33)
     */
    record Known(
            RemoteLog log,
            boolean hasStart,
            int generation,
            List<RemoteSegment> aboveLocalStart,
            Map<RemoteSegment, RemoteSegment> colliding,
            long listedNanos) {

        /** What the leader may adopt (rules U32, U34). */
        List<RemoteSegment> candidates(long localStart) {
            return aboveLocalStart.stream()
                    .filter(each -> each.generation() == generation && each.endOffset() > localStart)
                    .toList();
        }

        private Known withStart() {
            return new Known(log, true, generation, aboveLocalStart, colliding, listedNanos);
        }

        private Known with(RemoteSegment uploaded, LogOffsets offsets) {
            Stream<RemoteSegment> stillAbove =
                    aboveLocalStart.stream().filter(each -> each.endOffset() > offsets.localStart());
            return new Known(
                    log.from(offsets.logStart()).with(uploaded),
                    true,
                    generation,
                    Stream.concat(stillAbove, Stream.of(uploaded)).toList(),
                    colliding,
                    listedNanos);
        }

        private Known outdated() {
            return new Known(
                    log, hasStart, generation, aboveLocalStart, colliding, System.nanoTime() - LISTED_EVERY.toNanos());
        }
    }

    private final RemoteReader reader;
    private final LeaderEpochs epochs;
    private final Collisions collisions;
    private final AtomicReference<@Nullable Known> known = new AtomicReference<>();
    private final AtomicBoolean loading = new AtomicBoolean();

    /** The names of damaged objects whose records the leader still has. */
    private final Set<String> rejected = ConcurrentHashMap.newKeySet();

    /** Above the local start, the path has only the segments with these names. */
    private volatile Set<String> adopted = Set.of();

    private volatile LogOffsets offsets;

    ListingCache(RemoteReader reader, LeaderEpochs epochs, LogOffsets offsets) {
        this.reader = reader;
        this.epochs = epochs;
        this.collisions = new Collisions(new SegmentComparison(reader), epochs);
        this.offsets = offsets;
    }

    void follow(LogOffsets newer) {
        offsets = newer;
    }

    LogOffsets offsets() {
        return offsets;
    }

    /** Null before the first listing. */
    @Nullable RemoteLog known() {
        Known now = known.get();
        return now == null ? null : now.log();
    }

    /** Lists the store on another thread, unless that has just been done. {@code wake} runs when it has ended. */
    void loadSoon(LoadCache.Loads loads, Runnable wake) {
        Known now = known.get();
        boolean isDue = now == null || System.nanoTime() - now.listedNanos() >= LISTED_AGAIN_AFTER.toNanos();
        if (isDue && loading.compareAndSet(false, true)) {
            Runnable end = () -> {
                loading.set(false);
                wake.run();
            };
            loads.call(this::loadForReader).whenComplete((isUsed, failure) -> {
                if (failure == null) {
                    end.run();
                } else {
                    loads.afterPause(end);
                }
            });
        }
    }

    /** Lists the store if that has not been done today. Blocks. */
    Known current() throws IOException {
        Known now = known.get();
        return now == null || System.nanoTime() - now.listedNanos() >= LISTED_EVERY.toNanos() ? load() : now;
    }

    /** Lists the store for a reader. If upkeep has learned something meanwhile, this listing may lack it. Blocks. */
    private boolean loadForReader() throws IOException {
        Known before = known.get();
        return known.compareAndSet(before, list());
    }

    /** Lists the store for upkeep. Blocks. */
    Known load() throws IOException {
        Known listed = list();
        known.set(listed);
        return listed;
    }

    private Known list() throws IOException {
        // Both BEFORE the listing, and in this order, so that the path has all segments below the local start.
        Set<String> trusted = adopted;
        LogOffsets log = offsets;
        PartitionListing listing = reader.listFolder();
        List<RemoteSegment> intact = listing.segments().stream()
                .filter(each -> !rejected.contains(each.name()))
                .toList();
        List<RemoteSegment> usable = intact.stream()
                .filter(each -> each.endOffset() <= log.localStart() || trusted.contains(each.name()))
                .toList();
        RemoteLog path = RemoteLog.ofLeader(usable, epochs, log);
        Map<RemoteSegment, RemoteSegment> colliding = collisions.find(path, intact, log.localStart());
        return new Known(
                path.without(colliding.keySet()),
                !listing.misleads(new Position(epochs.own(), log.logStart())),
                listing.generation(),
                intact.stream()
                        .filter(each -> each.endOffset() > log.localStart())
                        .toList(),
                colliding,
                System.nanoTime());
    }

    /** Lets the path have exactly these segments above the local start, and lists again if that changes it. Blocks. */
    void adopt(Set<String> names) throws IOException {
        long localStart = offsets.localStart();
        Set<String> before = adopted;
        adopted = names;
        Known now = current();
        boolean dropsOne =
                now.log().from(localStart).segments().stream().anyMatch(each -> !names.contains(each.name()));
        if (dropsOne || !before.containsAll(names)) {
            markOutdated(); // in case the listing fails
            load();
        }
    }

    /** The next listings leave this object out, so that its records are uploaded again. */
    void reject(RemoteSegment damaged) {
        rejected.add(damaged.name());
    }

    /** Upkeep lists again before it does anything else. */
    void markOutdated() {
        known.updateAndGet(now -> now == null ? null : now.outdated());
    }

    /** Notes that upkeep has written a start. */
    void startWritten() {
        known.updateAndGet(now -> Objects.requireNonNull(now).withStart());
    }

    /** @param before what upkeep knew when it began the upload */
    void uploaded(Known before, RemoteSegment segment) {
        // The same leader gives the same records the same name.
        rejected.remove(segment.name());
        adopted = Stream.concat(adopted.stream(), Stream.of(segment.name())).collect(Collectors.toSet());
        known.set(before.with(segment, offsets));
    }

    /** Whether the leader serves no segment at an offset because the store has two. */
    boolean collidesAt(long offset) {
        return collisionAt(offset).isPresent();
    }

    /** Says why the path has a gap. */
    String describe(RemoteLog.Gap gap) {
        return collisionAt(gap.from())
                .map(collision -> "the store has two histories with the same epoch for the offsets " + gap
                        + ", and neither is served: " + reader.keys().folder(reader.partition())
                        + collision.getKey().name() + " differs from "
                        + collision.getValue().name())
                .orElseGet(() -> reader.describe(gap));
    }

    private Optional<Map.Entry<RemoteSegment, RemoteSegment>> collisionAt(long offset) {
        return Stream.ofNullable(known.get())
                .flatMap(now -> now.colliding().entrySet().stream())
                .filter(each -> each.getKey().baseOffset() <= offset
                        && offset < each.getKey().endOffset())
                .findFirst();
    }
}
