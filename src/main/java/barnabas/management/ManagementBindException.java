package barnabas.management;

import java.util.Objects;

/**
 * Thrown if a port for HTTP cannot be bound: it is in use, or this machine does not have the configured address.
 */
public final class ManagementBindException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ManagementBindException(HttpPort.Settings port, Throwable failure) {
        super(
                "cannot bind the " + port.name() + " address " + port.host() + ":" + port.port() + ": "
                        + reason(failure),
                failure);
    }

    /** The message of the innermost cause, which comes from the operating system. */
    private static String reason(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && cause.getCause().getMessage() != null) {
            cause = cause.getCause();
        }
        String message = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        return message.substring(message.indexOf("] ") < 0 ? 0 : message.indexOf("] ") + 2);
    }
}
