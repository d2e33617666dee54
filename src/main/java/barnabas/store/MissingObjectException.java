package barnabas.store;

import java.io.IOException;

/** A store works, and does not have an object. */
public final class MissingObjectException extends IOException {
    private static final long serialVersionUID = 1L;

    public MissingObjectException(String key) {
        super("object=" + key + " is missing");
    }
}
