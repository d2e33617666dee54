package barnabas.group;

/**
 * Names the consumer groups whose offsets say which dead letters were sent back (rule Q31). Such a group may have
 * another coordinator than its share group, so its name alone keeps its offsets from expiring.
 */
public final class RedeliveryGroups {
    private static final String SUFFIX = ".redelivered";

    private RedeliveryGroups() {}

    public static String of(String shareGroup) {
        return shareGroup + SUFFIX;
    }

    static boolean isOne(String group) {
        return group.endsWith(SUFFIX);
    }
}
