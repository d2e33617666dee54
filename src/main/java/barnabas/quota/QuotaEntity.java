package barnabas.quota;

import org.jspecify.annotations.Nullable;

/**
 * Whom a quota limits: a user, a client id, a client id of a user, or an address. {@link #DEFAULT} stands for each one
 * that has no quota of its own.
 *
 * @param user null if the quota does not depend on it. The same holds for the others
 */
public record QuotaEntity(
        @Nullable String user,
        @Nullable String clientId,
        @Nullable String ip) {
    /** No name is empty. */
    public static final String DEFAULT = "";

    /** Such as {@code user 'anna', client id default}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        append(text, "user", user);
        append(text, "client id", clientId);
        append(text, "address", ip);
        return text.toString();
    }

    private static void append(StringBuilder text, String type, @Nullable String name) {
        if (name != null) {
            text.append(text.isEmpty() ? "" : ", ")
                    .append(type)
                    .append(name.equals(DEFAULT) ? " default" : " '" + name + "'");
        }
    }
}
