package barnabas.client.net;

/** Thrown when a request gets no response. Its kind says whether the request can be sent again. */
public final class RequestFailure extends Exception {
    /** What the sender may do. */
    public enum Kind {
        /** The broker never received the request. It can be sent again. */
        NOT_SENT,
        /** The broker may have carried out the request. Send it again only if repeating it does no harm. */
        UNKNOWN_OUTCOME,
        /** The broker will never accept the request. */
        FATAL
    }

    private final Kind kind;

    public RequestFailure(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    public boolean isFatal() {
        return kind == Kind.FATAL;
    }
}
