package barnabas.tier;

import java.io.IOException;

/**
 * The store lacks a part of a log, or has something else in its place (rule U12). The message names the object and the
 * offsets. This says nothing about the local replica.
 */
public final class RemoteDamageException extends IOException {
    private static final long serialVersionUID = 1L;

    RemoteDamageException(String message) {
        super(message);
    }
}
