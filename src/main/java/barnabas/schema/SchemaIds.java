package barnabas.schema;

import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Chooses the ids of new schemas (rule R23).
 *
 * @param hasCopies whether the cluster has records of another one, whose registry counts its ids from 1 too
 * @param recordsImports whether the feature level allows the mark of imported schemas
 */
public record SchemaIds(BooleanSupplier hasCopies, BooleanSupplier recordsImports, RandomGenerator random) {
    /** No registry reaches this by counting. */
    public static final int FIRST_OF_BLOCKS = 1 << 30;

    /** For a cluster that has never had a mirror. */
    public static final SchemaIds COUNTED = new SchemaIds(() -> false, () -> true, () -> 0);

    /** Whoever has given out the highest known id may have gone on counting. */
    private static final int DISTANCE_MIN = 1 << 16;

    /** A block begins within this part of the ids that are left, so that there is room for hundreds of further ones. */
    private static final int SHARE = 16;

    /** A random id that no other registry will reach. It is {@code highestKnown} itself if the ids are almost used up. */
    public static int blockAbove(int highestKnown, RandomGenerator random) {
        int floor = Math.max(highestKnown, FIRST_OF_BLOCKS);
        int range = (Integer.MAX_VALUE - floor) / SHARE;
        return range <= DISTANCE_MIN ? highestKnown : floor + DISTANCE_MIN + random.nextInt(range);
    }

    /** The id after which the next schema gets its own. */
    int lastTaken(SchemaState state) {
        int highest = state.highestId();
        StoredSchema newest = state.schema(highest);
        boolean isInOwnBlock = highest >= FIRST_OF_BLOCKS && (newest == null || !newest.imported());
        return isInOwnBlock || !hasCopies.getAsBoolean() ? highest : blockAbove(highest, random);
    }
}
