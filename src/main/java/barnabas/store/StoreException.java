package barnabas.store;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A store has failed. The message names the store and the cause. */
public final class StoreException extends IOException {
    private static final long serialVersionUID = 1L;

    public StoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
