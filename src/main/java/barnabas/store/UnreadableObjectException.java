package barnabas.store;

import java.io.IOException;

/** A store serves other objects, and has failed for this one again and again. */
public final class UnreadableObjectException extends IOException {
    private static final long serialVersionUID = 1L;

    public UnreadableObjectException(StoreException last) {
        super("other objects can be read, and for this one " + last.getMessage(), last);
    }
}
