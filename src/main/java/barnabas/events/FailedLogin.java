package barnabas.events;

import java.net.InetAddress;

/** Events of the kind {@link EventKind#LOGIN_FAILED}. */
public final class FailedLogin {
    /** The detail that keeps failures of different addresses apart. */
    static final String ADDRESS = "address";

    private FailedLogin() {}

    /**
     * A client or broker could not prove who it is.
     *
     * @param port such as {@code kafka}
     * @param reason the reason, without names: people type passwords into the wrong field
     */
    public static Event event(String port, InetAddress from, String reason) {
        return Event.of(EventKind.LOGIN_FAILED, System.currentTimeMillis(), reason)
                .with(ADDRESS, from.getHostAddress())
                .with("port", port);
    }
}
