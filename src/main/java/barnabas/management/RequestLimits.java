package barnabas.management;

import java.util.Map;

/** Limits that the requests of several subjects share. */
final class RequestLimits {

    /** The number of items on a page without {@code ?limit=}, and the largest limit. */
    private static final int PAGE_DEFAULT = 1000;

    static final int PAGE_MAX = 10_000;

    /** A batch of some kilobytes can expand to any size. Several requests read at the same time. */
    static final int DECOMPRESSED_MAX =
            (int) Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 32);

    private RequestLimits() {}

    /** @throws Refusal if the parameter {@code limit} is out of bounds */
    static int pageSize(Map<String, String> parameters) {
        return (int) Parameters.number(parameters, "limit", 1, PAGE_MAX, PAGE_DEFAULT);
    }
}
