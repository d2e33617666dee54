package barnabas.log.file;

/**
 * This broker must not use the data directory. Another process uses it, it belongs to another broker or cluster, it has
 * a newer format, or it cannot be read. The message is one sentence for the operator and names the directory. Nothing
 * in the directory has been changed.
 */
public final class DataDirectoryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public DataDirectoryException(String message) {
        super(message);
    }

    public DataDirectoryException(String message, Throwable cause) {
        super(message, cause);
    }
}
