package barnabas.store;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A store has failed. The message names the store and the cause. */
public final class StoreException extends IOException {
    private static final long serialVersionUID = 1L;

    /** What a repetition of the request can achieve. */
    public enum Kind {
        /** The server asks for fewer requests, so the failure says nothing about the object. */
        THROTTLED,
        /** The same request may succeed a moment later. */
        TRANSIENT,
        /** It fails until somebody changes a setting, a permission or the store. */
        REFUSED
    }

    private final Kind kind;

    public StoreException(String message, @Nullable Throwable cause) {
        this(Kind.REFUSED, message, cause);
    }

    public StoreException(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
