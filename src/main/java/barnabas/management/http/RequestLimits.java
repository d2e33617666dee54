package barnabas.management.http;

import java.util.Map;

/** Limits that the requests of several subjects share. */
public final class RequestLimits {

    /** The number of items on a page without {@code ?limit=}, and the largest limit. */
    private static final int PAGE_DEFAULT = 1000;

    public static final int PAGE_MAX = 10_000;

    /** A batch of some kilobytes can expand to any size. Several requests read at the same time. */
    public static final int DECOMPRESSED_MAX =
            (int) Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 32);

    private RequestLimits() {}

    /** The parameter {@code limit}. Throws a {@link Refusal} if it is out of bounds. */
    public static int pageSize(Map<String, String> parameters) {
        return (int) Parameters.number(parameters, "limit", 1, PAGE_MAX, PAGE_DEFAULT);
    }
}
