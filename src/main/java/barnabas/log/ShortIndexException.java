package barnabas.log;

import java.io.IOException;

/**
 * An index file is too short. Callers in this package then search without the index or build it again, because an index
 * only makes searches faster.
 */
final class ShortIndexException extends IOException {
    private static final long serialVersionUID = 1L;

    ShortIndexException(String message) {
        super(message);
    }
}
