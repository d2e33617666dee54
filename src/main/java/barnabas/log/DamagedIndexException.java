package barnabas.log;

import java.io.IOException;

/**
 * The index of aborted transactions has changed on the disk. The batches are not affected, so opening the log builds the
 * index again (rule X30).
 */
public final class DamagedIndexException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedIndexException(String message) {
        super(message);
    }
}
