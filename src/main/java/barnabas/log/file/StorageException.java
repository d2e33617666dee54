package barnabas.log.file;

import org.jspecify.annotations.Nullable;

/**
 * The disk has failed, or its content cannot be used. The message names the file. Callers must not repeat the operation
 * (rule L7).
 */
public class StorageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StorageException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
