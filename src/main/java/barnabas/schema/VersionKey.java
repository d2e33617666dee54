package barnabas.schema;

import java.util.Comparator;

/** Names a version. Versions are ordered by subject, and then by number. */
public record VersionKey(String subject, int number) implements Comparable<VersionKey> {
    /** In a request, this number stands for the newest version. */
    public static final int LATEST = -1;

    /** Comes before all versions. */
    public static final VersionKey START = new VersionKey("", 0);

    private static final Comparator<VersionKey> ORDER =
            Comparator.comparing(VersionKey::subject).thenComparingInt(VersionKey::number);

    @Override
    public int compareTo(VersionKey other) {
        return ORDER.compare(this, other);
    }

    /** For messages: {@code version 2 of 'orders-value'}. */
    public String describe() {
        return (number == LATEST ? "the latest version" : "version " + number) + " of '" + subject + "'";
    }
}
